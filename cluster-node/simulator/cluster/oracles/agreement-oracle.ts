import { decodeCommand, isRound, type JournalRecord, roundWords, type Value } from '#cluster-node';
import { InstanceWindow } from './instance-window.ts';
import type { RoundSettings } from './round-settings.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/** The voters for one value in one round. */
type Tally = { readonly round: number; readonly value: string; voters: number };
type Instance = { chosen: string | null; readonly tallies: Tally[] };

/**
 * Checks agreement over *synced* votes: at most one value of an instance has the votes of a phase-2 quorum in a round,
 * and nodes believe only this value chosen. Uses only records on disk, never messages.
 */
export class AgreementOracle {
  readonly #quorums: RoundSettings;
  readonly #names: readonly string[];
  readonly #instances = new InstanceWindow<Instance>();
  readonly #chosenValues = new Set<string>();

  /** `names`: the node names, by index. */
  constructor(quorums: RoundSettings, names: readonly string[]) {
    this.#quorums = quorums;
    this.#names = names;
  }

  chosenIn(instance: number): string | undefined {
    return this.#instances.get(instance)?.chosen ?? undefined;
  }

  /** True when `value`, or another attempt of the same client command, is chosen in any instance. */
  isChosen(value: string): boolean {
    if (this.#chosenValues.has(value)) return true;
    const command = decodeCommand(value as Value);
    if (command === null) return false;
    const start = `${JSON.stringify([command.client, command.sequence]).slice(0, -1)},`;
    for (const chosen of this.#chosenValues) if (chosen.startsWith(start)) return true;
    return false;
  }

  /** Forgets `value`, which will not be requested again. */
  forgetValue(value: string): void {
    this.#chosenValues.delete(value);
  }

  /** Stops checking the instances up to `instance`, which all nodes have executed. */
  forgetThrough(instance: number): void {
    this.#instances.forgetThrough(instance);
  }

  /** Handles a record of `node` that has become durable. @throws OracleViolation */
  onDurable(node: number, record: JournalRecord): void {
    if (record.kind !== 'vote' || !isRound(record.round) || this.#instances.isForgotten(record.instance)) return;
    const { instance, round, value } = record;
    const votes = this.#votesIn(instance);
    const tally = tallyOf(votes.tallies, round, value);
    tally.voters |= 1 << node;
    if (votes.chosen === value || !this.#quorums.masksOf(round).isHeldBy(this.#quorums.kindOf(round), tally.voters))
      return;
    if (votes.chosen !== null) {
      throw new OracleViolation(
        'agreement',
        `instance ${instance}: ${valueText(votes.chosen)} and ${valueText(value)} are both chosen, the second in ${roundWords(round, this.#names)}`,
      );
    }
    votes.chosen = value;
    this.#chosenValues.add(value);
  }

  /** Checks that `node` is right to consider `value` chosen. @throws OracleViolation */
  onLearned(node: number, instance: number, value: string): void {
    if (this.#instances.isForgotten(instance)) return;
    const chosen = this.chosenIn(instance);
    if (chosen === value) return;
    const truth =
      chosen === undefined ? 'nothing is chosen there by synced votes' : `${valueText(chosen)} is chosen there`;
    throw new OracleViolation(
      'agreement',
      `considers ${valueText(value)} chosen in instance ${instance}, but ${truth}`,
      this.#names[node] ?? String(node),
      `node takes ${valueText(value)} for chosen in instance #, but ${truth}`,
    );
  }

  #votesIn(instance: number): Instance {
    const known = this.#instances.get(instance);
    if (known !== undefined) return known;
    const none: Instance = { chosen: null, tallies: [] };
    this.#instances.set(instance, none);
    return none;
  }
}

function tallyOf(tallies: Tally[], round: number, value: string): Tally {
  for (const tally of tallies) if (tally.round === round && tally.value === value) return tally;
  const tally: Tally = { round, value, voters: 0 };
  tallies.push(tally);
  return tally;
}
