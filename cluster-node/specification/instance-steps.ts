import type { JournalRecord } from '#cluster-node';

/** A vote or a report of a node, by index. Round 0 and value null: it has not voted. */
export type RecordedVote = Readonly<{ acceptor: number; round: number; value: string | null }>;

/** A step of `recorded.qnt`, with values as the nodes wrote them. */
export type RecordedStep = Readonly<{
  name: 'phase1a' | 'phase1b' | 'pick' | 'phase2a' | 'phase2aAny' | 'phase2b' | 'learn' | 'know';
  node: number;
  round: number;
  value: string | null;
  votes: readonly RecordedVote[];
}>;

/** The journal of a node, and the picks and decisions in its trace. */
export type NodeRecords = Readonly<{
  journal: readonly JournalRecord[];
  traced: readonly Readonly<{ instance: number; step: RecordedStep }>[];
}>;

/**
 * Turns the records of a run into one sequence of steps for each instance. It only selects and orders them; whether they are allowed is
 * left to the specification. Instance 0 stands for what all instances share: every round that was begun, and every promise for all
 * instances.
 */
export function* instanceSteps(nodes: readonly NodeRecords[]): Generator<readonly [number, readonly RecordedStep[]]> {
  const journals = nodes.map(({ journal }, node) => indexed(journal, node));
  const begun = nodes.map(({ journal }, node) =>
    journal.flatMap((record) => (record.kind === 'began' ? [stepOf('phase1a', node, record.round)] : [])),
  );
  yield [0, merged([...begun, ...journals.map(({ promises }) => promises.map(({ step }) => step))])];

  const known = nodes.flatMap(({ journal }, node) =>
    journal.flatMap((record) =>
      record.kind === 'chosen' ? [{ instance: record.instance, step: stepOf('know', node, 0, record.value) }] : [],
    ),
  );
  const unordered = Map.groupBy([...nodes.flatMap(({ traced }) => traced), ...known], ({ instance }) => instance);
  const instances = new Set([...unordered.keys(), ...journals.flatMap(({ byInstance }) => [...byInstance.keys()])]);
  for (const instance of [...instances].sort((one, other) => one - other)) {
    const others = withoutRepeatedLearning((unordered.get(instance) ?? []).map(({ step }) => step));
    const own = journals.map(({ byInstance }) => byInstance.get(instance) ?? []);
    // Promises for all instances matter in the rounds that this instance used, and right before its own records.
    const used = [...others, ...own.flat().flatMap(({ step, isShared }) => (isShared ? [] : [step]))];
    const firsts = new Set(used.map(({ round }) => round - (round % 4)));
    const acceptors = journals.map(({ byRound }, node) =>
      [...new Set([...(own[node] ?? []), ...[...firsts].flatMap((round) => byRound.get(round) ?? [])])]
        .sort((one, other) => one.position - other.position)
        .map(({ step }) => step),
    );
    const steps = [...acceptors.flat(), ...others];
    const rounds = new Set(steps.map(({ round }) => round));
    const coordinators = begun.map((all) => all.filter(({ round }) => rounds.has(round)));
    yield [instance, merged([...coordinators, ...acceptors, ...[...implied(steps), ...others].map((step) => [step])])];
  }
}

/** A record of an acceptor. `isShared`: it holds for all instances. */
type Entry = Readonly<{ position: number; step: RecordedStep; isShared: boolean }>;

function indexed(
  journal: readonly JournalRecord[],
  node: number,
): Readonly<{ promises: readonly Entry[]; byRound: Map<number, Entry[]>; byInstance: Map<number, Entry[]> }> {
  const promises: Entry[] = [];
  const byInstance = new Map<number, Entry[]>();
  for (const [position, record] of journal.entries()) {
    if (record.kind === 'promise')
      promises.push({ position, step: stepOf('phase1b', node, record.round), isShared: true });
    if (record.kind !== 'vote' && record.kind !== 'promise-instance') continue;
    const step =
      record.kind === 'vote'
        ? stepOf('phase2b', node, record.round, record.value)
        : stepOf('phase1b', node, record.round);
    const entries = byInstance.get(record.instance) ?? [];
    entries.push(...promises.slice(-1), { position, step, isShared: false });
    byInstance.set(record.instance, entries);
  }
  return { promises, byInstance, byRound: Map.groupBy(promises, ({ step }) => step.round) };
}

/** The messages that a coordinator does not record, but must have sent: ANY, the 1a of a recovery, and the 2a of a new command. */
function implied(steps: readonly RecordedStep[]): readonly RecordedStep[] {
  const found = steps.flatMap(({ name, round, value }) => {
    const step = round % 4;
    const owner = Math.floor(round / 4) % 32;
    const isPicked = steps.some((other) => other.name === 'pick' && other.round === round && other.value === value);
    return [
      ...(step > 0 ? [stepOf('phase2aAny', owner, round - step + 1)] : []),
      ...(step > 0 && name === 'phase1b' ? [stepOf('phase1a', owner, round)] : []),
      ...(step !== 1 && name === 'phase2b' && !isPicked ? [stepOf('phase2a', owner, round, value)] : []),
    ];
  });
  return [...new Map(found.map((step) => [JSON.stringify(step), step])).values()];
}

/** Several nodes usually learn the same thing. */
function withoutRepeatedLearning(steps: readonly RecordedStep[]): readonly RecordedStep[] {
  const keyOf = ({ name, round, value, votes }: RecordedStep, index: number): string | number =>
    name === 'pick' ? index : JSON.stringify([name, round, value, votes]);
  return [...new Map(steps.map((step, index) => [keyOf(step, index), step])).values()];
}

const orderInRound: readonly RecordedStep['name'][] = [
  'phase1a',
  'phase1b',
  'pick',
  'phase2a',
  'phase2aAny',
  'phase2b',
  'learn',
];

/**
 * Merges sequences and keeps the order of each. An action reads only messages of its own round or of lower ones, so the steps go by round, and
 * no clocks are needed. A step that a node took after one of a higher round stays behind that one.
 */
function merged(sequences: readonly (readonly RecordedStep[])[]): readonly RecordedStep[] {
  const ranked = sequences.flatMap((sequence) => {
    let rank = 0;
    return sequence.map((step) => {
      const own = step.name === 'know' ? Number.MAX_SAFE_INTEGER : step.round * 8 + orderInRound.indexOf(step.name);
      rank = Math.max(rank, own);
      return { rank, step };
    });
  });
  return ranked.sort((one, other) => one.rank - other.rank).map(({ step }) => step);
}

function stepOf(name: RecordedStep['name'], node: number, round: number, value: string | null = null): RecordedStep {
  return { name, node, round, value, votes: [] };
}
