import { possiblyChosen, type UniversalReport } from '#checker';
import { roundWords } from '#cluster-node';
import { InstanceWindow } from './instance-window.ts';
import type { ObservedMessage } from './picking-oracle.ts';
import type { RoundSettings } from './round-settings.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

type Reports = Map<number, UniversalReport>;

/** The step-1 votes that one acceptor has received, and the instances of its step-2 votes, both keyed by the step-2 round. */
type Acceptor = Readonly<{
  heard: Map<number, InstanceWindow<Reports>>;
  voted: Map<number, InstanceWindow<number>>;
}>;

/**
 * Checks the votes with which acceptors recover collisions in step 2. They need no 2a, so each is checked against the
 * universal picking rule, over the step-1 votes that this acceptor has received. Rounds below step 1 were checked when ANY
 * was sent.
 */
export class SharedVoteOracle {
  readonly #quorums: RoundSettings;
  readonly #names: readonly string[];
  readonly #acceptors: readonly Acceptor[];

  /** `names`: the node names, by index. */
  constructor(quorums: RoundSettings, names: readonly string[]) {
    this.#quorums = quorums;
    this.#names = names;
    this.#acceptors = names.map(() => ({ heard: new Map(), voted: new Map() }));
  }

  /** On a restart, a node forgets the votes it has received, but not its own. */
  onRestart(node: number): void {
    this.#acceptors[node]?.heard.clear();
  }

  /** Forgets the instances up to `instance`, which all nodes have executed. */
  forgetThrough(instance: number): void {
    for (const { heard, voted } of this.#acceptors)
      for (const byInstance of [...heard.values(), ...voted.values()]) byInstance.forgetThrough(instance);
  }

  /** Records that `node` received `message`. */
  onReceived(node: number, from: number, message: ObservedMessage): void {
    if (this.#quorums.recoveryStep === 2) return;
    const { kind } = message;
    if (kind === 'phase2b')
      this.#hear(node, from, [Number(message['instance']), Number(message['round']), String(message['value'])]);
    else if (kind === 'phase1b') for (const vote of message['votes'] as readonly Vote[]) this.#hear(node, from, vote);
  }

  /** Checks a message that `node` sends. @throws OracleViolation */
  onSent(node: number, message: ObservedMessage): void {
    if (this.#quorums.recoveryStep === 2 || message.kind !== 'phase2b') return;
    const round = Number(message['round']);
    if (round % 4 !== 2) return;
    const instance = Number(message['instance']);
    const acceptor = this.#acceptors[node];
    if (acceptor === undefined || windowOf(acceptor.voted, round).get(instance) !== undefined) return;
    windowOf(acceptor.voted, round).set(instance, 1);
    const reports = acceptor.heard.get(round)?.get(instance) ?? new Map<number, UniversalReport>();
    const possible = possiblyChosen([this.#quorums.below(round - 1)], reports);
    const value = String(message['value']);
    const others = possible === 'anything' ? ['anything'] : [...possible].filter((one) => one !== value).map(valueText);
    const [other] = others;
    if (other === undefined) return;
    throw new OracleViolation(
      'picking',
      `votes for ${valueText(value)} in ${roundWords(round, this.#names)}, instance ${instance}, though ${other} may have been chosen below`,
      this.#names[node] ?? String(node),
    );
  }

  #hear(node: number, from: number, [instance, round, value]: Vote): void {
    const acceptor = this.#acceptors[node];
    if (acceptor === undefined || round % 4 !== 1) return;
    const byInstance = windowOf(acceptor.heard, round + 1);
    const reports = byInstance.get(instance) ?? new Map<number, UniversalReport>();
    reports.set(from, { round, value });
    byInstance.set(instance, reports);
  }
}

type Vote = readonly [instance: number, round: number, value: string];

function windowOf<Item extends number | object>(
  byRound: Map<number, InstanceWindow<Item>>,
  round: number,
): InstanceWindow<Item> {
  const known = byRound.get(round) ?? new InstanceWindow<Item>();
  byRound.set(round, known);
  return known;
}
