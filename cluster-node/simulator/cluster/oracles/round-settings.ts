import type { RoundBelow } from '#checker';
import { parseQuorumSystem } from '#quorums';
import { QuorumMasks } from './quorum-masks.ts';
import type { RecoveredBy } from './recovered-by.ts';
import { OracleViolation } from './violation.ts';

type Setting = Readonly<{ masks: QuorumMasks; text: string }>;

/** The size of the range of round numbers in one quorum setting. */
const roundsPerSetting = 2 ** 39;
/** The rounds with the same owner and n are consecutive. */
const steps = 4;

/**
 * The quorums of every round of a simulated cluster: those of the scenario, and those to which they were changed while it ran.
 * protocol.md 4.12. Also knows in which steps of a round acceptors may vote for different values. protocol.md 4.4.
 */
export class RoundSettings {
  readonly #settings: Setting[];
  /** By setting number: the instance of the command that declares the quorums of older settings obsolete for phase 1. */
  readonly #settledIn = new Map<number, number>();

  /** The step in which coordinators recover collisions. Acceptors share the steps before it, apart from step 0. */
  readonly recoveryStep: 2 | 3;

  /** `recoveredBy`: the role that recovers collisions first. */
  constructor(first: QuorumMasks, recoveredBy: RecoveredBy = 'coordinator') {
    this.recoveryStep = recoveredBy === 'coordinator' ? 2 : 3;
    this.#settings = [{ masks: first, text: '' }];
  }

  /** The number of the quorum setting of `round`. */
  numberOf(round: number): number {
    return Math.floor(round / roundsPerSetting);
  }

  /** `fast` if a fast quorum has to vote for a value in `round` to choose it. */
  kindOf(round: number): 'classic' | 'fast' {
    const step = round % steps;
    return step > 0 && step < this.recoveryStep ? 'fast' : 'classic';
  }

  /** `round` as the universal rule asks for it. */
  below(round: number): RoundBelow {
    const masks = this.masksOf(round);
    const kind = this.kindOf(round);
    return { round, holdsQuorum: (acceptors) => masks.isHeldBy(kind, acceptors) };
  }

  masksOf(round: number): QuorumMasks {
    return this.#settingOf(round).masks;
  }

  /** True when `members` hold a phase-1 quorum of setting `number`. */
  isPhase1Of(number: number, members: number): boolean {
    return this.#settings[number]?.masks.isHeldBy('phase1', members) === true;
  }

  /** All nodes have to agree on the quorums of setting `number`. @throws OracleViolation */
  onChanged(node: string, number: number, system: Readonly<Record<string, unknown>>): void {
    const text = JSON.stringify(system);
    const known = this.#settings[number];
    if (known === undefined && number === this.#settings.length) {
      this.#settings.push({ masks: new QuorumMasks(parseQuorumSystem(system)), text });
    } else if (known?.text !== text) {
      throw new OracleViolation('agreement', `uses the wrong quorums for setting ${number}: ${text}`, node);
    }
  }

  /** Records that `value` is chosen in `instance`. All lower instances already have a chosen value. */
  onChosen(instance: number, value: string): void {
    if (!value.startsWith('{"settled"')) return;
    const settled = /^\{"settled":(\d+)\}$/.exec(value)?.[1];
    if (settled === undefined || this.#settledIn.has(Number(settled))) return;
    this.#settledIn.set(Number(settled), instance);
  }

  /**
   * The oldest setting whose rounds may have chosen something in `instance`, as far as a round of setting `number` needs to know.
   */
  oldestFor(number: number, instance: number): number {
    let oldest = 0;
    for (const [setting, settledIn] of this.#settledIn)
      if (setting <= number && settledIn < instance) oldest = Math.max(oldest, setting);
    return oldest;
  }

  #settingOf(round: number): Setting {
    const setting = this.#settings[this.numberOf(round)];
    if (setting === undefined) throw new OracleViolation('agreement', `no quorums were chosen for round ${round}`);
    return setting;
  }
}
