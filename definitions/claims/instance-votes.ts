import { type ClaimedRun, claimViolations, type VoteClaim } from '#checker';
import type { BrokenInstance, NamedVerdict, SystemTable } from '#interfaces';
import { examineQuorums, type QuorumSystem, systemText } from '#quorums';
import { claimsAbout } from './claims-about.ts';

/** The maximum number of values listed below the table. */
const valuesMax = 8;
/** A register may have thousands of rounds. */
const registerRoundsMax = 20;

/** The first instance that a violation names, and its sentence; null: none does. */
export function instanceAtFault(
  verdicts: readonly NamedVerdict[],
  alarms: readonly Readonly<{ node: string; message: string }>[],
): Pick<BrokenInstance, 'instance' | 'sentence'> | null {
  const violations = [
    ...verdicts.flatMap(({ verdict }) => claimViolations(verdict)),
    // An alarm is a line that a node has written.
    ...alarms.map(({ node, message }) => {
      const named = /\binstance (\d+)/i.exec(message)?.[1];
      return {
        instance: named === undefined ? undefined : Number(named),
        sentence: `${node} raised an alarm: ${message}`,
      };
    }),
  ];
  for (const { instance, sentence } of violations) if (instance !== undefined) return { instance, sentence };
  return null;
}

/** The sentence of the first violation with this code, after the name of its checker; null: there is none. */
export function firstViolation(verdicts: readonly NamedVerdict[], code: 'two-chosen' | 'conflict'): string | null {
  for (const { checker, verdict } of verdicts) {
    const violation = claimViolations(verdict).find((one) => one.code === code);
    if (violation !== undefined) return `${checker}: ${violation.sentence}`;
  }
  return null;
}

/** A table of the votes in each round of `instance`, whether they formed a quorum, and the value that each node executed or learned. */
export function instanceVotes(
  instance: number,
  run: ClaimedRun,
  quorums: QuorumSystem,
  valueWords: (value: string) => string = String,
): SystemTable {
  const { nodes, family, familyOf = () => family, roundText = String, isLogged = false } = run;
  const { journals, traces } = claimsAbout(run, new Set([instance]));
  const letters = new Letters();
  const votes = journals.flatMap(({ node, records, implied = [] }) =>
    [records, implied]
      .flat()
      .flatMap((record) => (record.kind === 'vote' && record.instance === instance ? [{ ...record, node }] : [])),
  );
  const all = [...new Set(votes.map(({ round }) => round))].toSorted((one, other) => one - other);
  const rounds = run.areRegisters === true ? all.slice(0, registerRoundsMax) : all;
  const rows = rounds.map((round) => {
    const inRound = votes.filter((vote) => vote.round === round);
    const chosen = [...new Set(inRound.map(({ value }) => value))].filter((value) =>
      isQuorum(inRound.filter((vote) => vote.value === value)),
    );
    return [
      roundText(round),
      ...nodes.map((node) => letters.all(inRound.filter((vote) => vote.node === node).map(({ value }) => value))),
      letters.all(chosen),
    ];
  });
  const executed = (node: string): string => {
    const events = traces.find((trace) => trace.node === node)?.events ?? [];
    const records = journals.flatMap((journal) => (journal.node === node ? journal.records : []));
    const known = isLogged
      ? [...events, ...records.filter((record) => record.kind === 'chosen')]
      : events.filter(({ kind }) => kind === 'applied');
    return letters.all(known.filter((one) => one.instance === instance).map(({ value }) => value));
  };
  const ofProposers = traces.flatMap(({ node }) =>
    nodes.includes(node) || executed(node) === '' ? [] : `${executed(node)} at ${node}`,
  );
  const learned = (): readonly string[] => [
    isLogged ? 'learned' : 'executed',
    ...nodes.map(executed),
    ofProposers.join(', '),
  ];
  return {
    heading: `Instance ${run.instanceText?.(instance) ?? instance}: the votes ${isLogged ? 'in the logs' : 'on disk'}, with ${systemText(quorums)}`,
    rows: [['', ...nodes, 'chosen'], ...rows, ...(run.areRegisters === true ? [] : [learned()])],
    notes: [
      ...(rounds.length < all.length ? [`These are the first ${rounds.length} of ${all.length} rounds.`] : []),
      ...letters.meanings(valueWords),
      ...unsafeNotes(quorums),
    ],
  };

  function isQuorum(same: readonly (VoteClaim & Readonly<{ node: string }>)[]): boolean {
    const [first] = same;
    if (first === undefined) return false;
    const voters = same.reduce((set, { node }) => set | (1 << nodes.indexOf(node)), 0);
    const { isFast, isClassic } = familyOf(first.round);
    return first.roundKind === 'fast' ? isFast(voters) : isClassic(voters);
  }
}

/** With unsafe quorums every node may have followed the rules, so the table alone shows no mistake. */
function unsafeNotes(quorums: QuorumSystem): readonly string[] {
  return examineQuorums(quorums)
    .requirements.filter(({ holds }) => holds === false)
    .map(
      ({ sentence }) => `These quorums are unsafe, so a new leader can miss a chosen value. They violate ${sentence}.`,
    );
}

/** Abbreviates long values as letters in the table, in order of first occurrence. */
class Letters {
  readonly #letters = new Map<string, string>();

  /** Different values from one node are a violation, so all are shown. */
  all(values: readonly string[]): string {
    return values.length === 0 ? '-' : [...new Set(values)].map((value) => this.#letterOf(value)).join(', ');
  }

  #letterOf(value: string): string {
    const known = this.#letters.get(value);
    if (known !== undefined) return known;
    const letter = String.fromCharCode('A'.charCodeAt(0) + (this.#letters.size % 26));
    this.#letters.set(value, letter);
    return letter;
  }

  meanings(valueWords: (value: string) => string): readonly string[] {
    return [...this.#letters].slice(0, valuesMax).map(([value, letter]) => `${letter}: ${valueWords(value)}`);
  }
}
