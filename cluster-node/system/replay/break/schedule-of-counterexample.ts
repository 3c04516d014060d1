import type { Contender, Counterexample, CounterexampleRound, CounterexampleStep } from '#quorums';

/** One step of a message schedule. */
export type ScheduleStep =
  | Readonly<{ kind: 'begin'; round: 1 | 2; roundKind: 'classic' | 'fast'; coordinator: string }>
  | Readonly<{
      kind: 'deliver';
      message: 'phase1a' | 'phase1b' | 'any' | 'propose' | 'phase2a' | 'phase2b';
      round: 1 | 2;
      value: Contender | null;
      from: readonly string[];
      to: readonly string[];
    }>
  | Readonly<{ kind: 'invoke' | 'answered'; contender: Contender; node: string }>
  | Readonly<{ kind: 'pick'; contender: Contender; coordinator: string }>
  | Readonly<{ kind: 'alarm'; coordinator: string }>;

type Round = Extract<CounterexampleStep, { kind: 'round' }>;

/** Converts the steps of a counterexample to a message schedule. Scripts read it from `quorum break --json`. */
export function scheduleSteps({ steps, nodes, alarm }: Counterexample): readonly ScheduleStep[] {
  const rounds = new Map(steps.flatMap((step) => (step.kind === 'round' ? [[step.round, step] as const] : [])));
  const written = steps.flatMap((step) => {
    if (step.kind === 'round') return [...roundSteps(step, nodes), ...pickSteps(step, steps)];
    return operationSteps(step, rounds);
  });
  return alarm === null ? written : [...written, { kind: 'alarm', coordinator: alarm.coordinator }];
}

function roundSteps(step: Round, nodes: readonly string[]): readonly ScheduleStep[] {
  const { round, roundKind, coordinator, quorum, informed } = step;
  return [
    { kind: 'begin', round, roundKind, coordinator },
    ...deliver({ message: 'phase1a', round, value: null, from: [coordinator], to: [...quorum, ...informed] }),
    ...deliver({ message: 'phase1b', round, value: null, from: quorum, to: [coordinator] }),
    ...(roundKind === 'fast' ? deliver({ message: 'any', round, value: null, from: [coordinator], to: nodes }) : []),
  ];
}

/** The coordinator of round 2 picks a contender that got votes in round 1. */
function pickSteps({ round, coordinator }: Round, steps: readonly CounterexampleStep[]): readonly ScheduleStep[] {
  const votedIn = (wanted: CounterexampleRound): readonly string[] =>
    steps.flatMap((step) => (step.kind === 'vote' && step.round === wanted ? [step.contender] : []));
  const isPicked = round === 2 && votedIn(1).includes('y') && votedIn(2).includes('y');
  return isPicked ? [{ kind: 'pick', contender: 'y', coordinator }] : [];
}

function operationSteps(
  step: Exclude<CounterexampleStep, Round>,
  rounds: ReadonlyMap<CounterexampleRound, Round>,
): readonly ScheduleStep[] {
  const { contender } = step;
  switch (step.kind) {
    case 'ask':
      return [{ kind: 'invoke', contender, node: step.node }];
    case 'vote': {
      const message = rounds.get(step.round)?.roundKind === 'fast' ? 'propose' : 'phase2a';
      return deliver({ message, round: step.round, value: contender, from: [step.proposer], to: step.voters });
    }
    case 'choose':
      return [
        ...deliver({ message: 'phase2b', round: step.round, value: contender, from: step.voters, to: [step.node] }),
        { kind: 'answered', contender, node: step.node },
      ];
  }
}

/** Omits messages from a node to itself. */
function deliver(message: Omit<Extract<ScheduleStep, { kind: 'deliver' }>, 'kind'>): readonly ScheduleStep[] {
  const from = message.from.filter((sender) => message.to.some((receiver) => receiver !== sender));
  const to = message.to.filter((receiver) => message.from.some((sender) => sender !== receiver));
  return from.length === 0 ? [] : [{ kind: 'deliver', ...message, from, to }];
}
