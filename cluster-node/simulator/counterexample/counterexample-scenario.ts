import { invariant } from '#foundation';
import type { Counterexample, CounterexampleRound, CounterexampleStep } from '#quorums';
import type { SimScenario } from '../scenario/index.ts';
import { ScenarioByMessages } from './scenario-by-messages.ts';

/** The scenario of a counterexample: its rounds begin, and only the messages that its votes need arrive. */
export function counterexampleScenario(counterexample: Counterexample): SimScenario {
  const { steps, nodes } = counterexample;
  const rounds = new Map(steps.flatMap((step) => (step.kind === 'round' ? [[step.round, step] as const] : [])));
  const scenario = new ScenarioByMessages();
  for (const step of steps) addStep(scenario, step, { nodes, rounds });
  return scenario.build(counterexample);
}

type Round = Extract<CounterexampleStep, { kind: 'round' }>;
type Surroundings = Readonly<{ nodes: readonly string[]; rounds: ReadonlyMap<CounterexampleRound, Round> }>;

function addStep(scenario: ScenarioByMessages, step: CounterexampleStep, { nodes, rounds }: Surroundings): void {
  if (step.kind === 'ask') return scenario.ask(step.contender, step.node);
  const begun = rounds.get(step.round);
  invariant(begun !== undefined, 'each vote belongs to a round that has begun', { step });
  const { coordinator, roundKind } = begun;
  switch (step.kind) {
    case 'round': {
      const phase1 = { coordinator, contender: null };
      scenario.beginRound(coordinator, roundKind);
      scenario.release({ kind: 'phase1a', from: [coordinator], to: [...step.quorum, ...step.informed], ...phase1 });
      scenario.release({ kind: 'phase1b', from: step.quorum, to: [coordinator], ...phase1 });
      if (roundKind === 'fast') scenario.release({ kind: 'any', from: [coordinator], to: nodes, ...phase1 });
      return;
    }
    case 'vote': {
      const { contender, proposer, voters } = step;
      // A proposal in a fast round does not name its round.
      const about = roundKind === 'fast' ? { kind: 'propose', coordinator: null } : { kind: 'phase2a', coordinator };
      return scenario.release({ ...about, from: [proposer], to: voters, contender });
    }
    case 'choose':
      return scenario.release({
        kind: 'phase2b',
        from: step.voters,
        to: [step.node],
        coordinator,
        contender: step.contender,
      });
  }
}
