import { type PossiblyChosen, possiblyChosen, type RoundBelow, type UniversalReport } from '#checker';
import { isRound, noOp, type Round, roundOwner, roundStep, roundWords } from '#cluster-node';
import { InstanceWindow } from './instance-window.ts';
import type { RoundSettings } from './round-settings.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/** The message fields that the oracle reads, declared independently of the node's code. */
export type ObservedMessage = Readonly<{ kind: string } & Record<string, unknown>>;

type GlobalReport = {
  readonly missing: Set<number>;
  readonly from: number;
  readonly votes: Map<number, UniversalReport>;
};

type LocalReport = { readonly acceptor: number; report: UniversalReport };

/**
 * Watches each coordinator's incoming and outgoing messages, and checks every 2a and ANY against the universal picking
 * rule, using the reports that this coordinator has received. It also checks that there is one content per
 * round and instance, nothing in a lower step after ANY, and nothing in an instance that phase 1 did not cover.
 */
export class PickingOracle {
  readonly #quorums: RoundSettings;
  readonly #names: readonly string[];
  readonly #rounds = new Set<number>();
  /** Phase-1 reports by round, then by acceptor. */
  readonly #global = new Map<number, Map<number, GlobalReport>>();
  /** Reports for a recovery round (its 1b, or votes in the shared round below), by round and instance, one per acceptor. */
  readonly #local = new Map<number, InstanceWindow<LocalReport[]>>();
  /** Sent messages, by round and instance. */
  readonly #contents = new Map<number, InstanceWindow<string>>();
  readonly #opened = new Map<number, number>();
  readonly #highestSent = new Map<number, number>();
  #picks = 0;
  #forgottenThrough = 0;
  /** Caches the last check that found no possible value because no reporter had voted. It is valid for the same reporters. */
  #free: Readonly<{ round: number; reporters: number; rounds: number; oldest: number }> = {
    round: 0,
    reporters: 0,
    rounds: 0,
    oldest: 0,
  };

  /** `names`: the node names, by index. */
  constructor(quorums: RoundSettings, names: readonly string[]) {
    this.#quorums = quorums;
    this.#names = names;
  }

  /** Number of checked 2a and ANY messages. */
  get picks(): number {
    return this.#picks;
  }

  /** Forgets the messages that `node` received before its restart. */
  onRestart(node: number): void {
    for (const round of this.#global.keys()) if (roundOwner(checked(round)) === node) this.#global.delete(round);
    for (const round of this.#local.keys()) if (roundOwner(checked(round)) === node) this.#local.delete(round);
  }

  /** Stops checking the instances up to `instance`, which all nodes have executed. */
  forgetThrough(instance: number): void {
    this.#forgottenThrough = Math.max(this.#forgottenThrough, instance);
    for (const byInstance of this.#contents.values()) byInstance.forgetThrough(instance);
    for (const byInstance of this.#local.values()) byInstance.forgetThrough(instance);
    for (const reports of this.#global.values())
      for (const { votes } of reports.values())
        for (const known of votes.keys()) if (known <= instance) votes.delete(known);
  }

  /** Records that `node` received `message`. */
  onReceived(node: number, from: number, message: ObservedMessage): void {
    const { kind } = message;
    if (kind !== 'phase2b' && kind !== 'phase1b' && kind !== 'phase1b-instance') return;
    const { round } = message;
    if (!isRound(round) || roundOwner(round) !== node) return;
    if (kind === 'phase1b') {
      this.#addGlobal(round, from, message);
      this.#addReportedVotes(node, from, message);
    }
    if (kind === 'phase1b-instance') this.#addLocal(round, Number(message['instance']), from, vote(message['vote']));
    if (kind === 'phase2b' && roundStep(round) === this.#quorums.recoveryStep - 1) {
      this.#addLocal(round + 1, Number(message['instance']), from, { round, value: String(message['value']) });
    }
  }

  /** Checks a message that a node sends. @throws OracleViolation */
  onSent(message: ObservedMessage): void {
    const { kind } = message;
    if (kind !== 'phase2a' && kind !== 'any' && kind !== 'phase1a') return;
    const { round } = message;
    if (!isRound(round)) return;
    this.#rounds.add(round);
    // acceptors may vote in step 2 without a 2a
    if (roundStep(round) === 1 && this.#quorums.recoveryStep === 3) this.#rounds.add(round + 1);
    if (kind === 'phase2a') this.#on2a(round, Number(message['instance']), String(message['value']));
    if (kind === 'any') this.#onAny(round, Number(message['from']));
  }

  /**
   * The owner of `round` leads from now on. It needs reports from a phase-1 quorum of each setting in which lower rounds may have chosen
   * something that it does not know. protocol.md 4.2 and 4.12. `knownThrough`: the instance up to which it knows all chosen values.
   * @throws OracleViolation
   */
  onLed(round: number, knownThrough: number): void {
    const reports = [...(this.#global.get(round) ?? [])].filter(([, { missing }]) => missing.size === 0);
    const reporters = reports.reduce((set, [acceptor]) => set | (1 << acceptor), 0);
    const oldest = this.#quorums.oldestFor(this.#quorums.numberOf(round), knownThrough + 1);
    for (const lower of this.#rounds) {
      const number = this.#quorums.numberOf(lower);
      if (lower >= round || number < oldest || this.#quorums.isPhase1Of(number, reporters)) continue;
      const names = this.#names.filter((_, node) => (reporters & (1 << node)) !== 0);
      throw new OracleViolation(
        'picking',
        `leads in ${this.#named(round)}, though the reports of ${names.join(', ') || 'nobody'} are not a phase-1 quorum for ${this.#named(lower)}`,
        this.#names[roundOwner(checked(round))] ?? '?',
      );
    }
  }

  #on2a(round: number, instance: number, value: string): void {
    if (instance <= this.#forgottenThrough) return;
    const contents = this.#contents.get(round) ?? new InstanceWindow<string>();
    this.#contents.set(round, contents);
    const before = contents.get(instance);
    if (before === value) return;
    if (before !== undefined)
      this.#fail(
        round,
        `two values in ${this.#named(round)}, instance ${instance}: ${valueText(before)} and ${valueText(value)}`,
        `two contents in ${this.#named(round)}, instance #: ${valueText(before)} and ${valueText(value)}`,
      );
    contents.set(instance, value);
    this.#highestSent.set(round, Math.max(instance, this.#highestSent.get(round) ?? 0));
    for (const [open, from] of this.#opened) {
      const isSameOwner = open - roundStep(checked(open)) === round - roundStep(checked(round));
      if (isSameOwner && round < open)
        this.#fail(
          round,
          `a 2a of ${this.#named(round)}, after ANY of ${this.#named(open)}`,
          `2a of ${this.#named(round)}, after ANY of ${this.#named(open)}`,
        );
      if (open === round && instance >= from)
        this.#fail(
          round,
          `a 2a of ${this.#named(round)}, in instance ${instance}, which ANY had opened`,
          `2a of ${this.#named(round)}, in instance #, which ANY had opened`,
        );
    }
    this.#judge(round, instance, value, this.#reportsFor(round, instance));
  }

  #onAny(round: number, from: number): void {
    if (this.#opened.get(round) === from) return;
    if (this.#opened.has(round)) this.#fail(round, `ANY of ${this.#named(round)}, from two different instances`);
    this.#opened.set(round, from);
    const base = round - roundStep(checked(round));
    if ((this.#highestSent.get(base) ?? 0) >= from)
      this.#fail(
        round,
        `ANY of ${this.#named(round)}, from instance ${from}, though a 2a of ${this.#named(base)} was sent there`,
      );
    const reports = this.#global.get(base) ?? new Map<number, GlobalReport>();
    const reported = [...reports.values()]
      .flatMap((report) => [...report.votes.keys()])
      .filter((instance) => instance >= from);
    // `from` represents all instances without a reported vote, since their reports are identical
    for (const instance of new Set([from, ...reported]))
      this.#judge(base, instance, null, this.#globalReports(base, instance));
  }

  #judge(round: number, instance: number, value: string | null, reports: ReadonlyMap<number, UniversalReport>): void {
    this.#picks += 1;
    // a recovery also depends on the phase-1 reports of its round for this instance
    const reporters = this.#isRecovery(round) ? 0 : unvotedReporters(reports);
    const free = this.#free;
    const rounds = this.#rounds.size;
    const oldest = this.#quorums.oldestFor(this.#quorums.numberOf(round), instance);
    const isKnown = round === free.round && reporters === free.reporters && rounds === free.rounds;
    if (reporters > 0 && isKnown && oldest === free.oldest) return;
    const possible = this.#isRecovery(round)
      ? this.#possibleBeforeRecovery(round, instance, reports)
      : possiblyChosen(this.#roundsToAsk(round, instance, reports), reports);
    const content = value === null ? 'ANY' : valueText(value);
    for (const other of possible === 'anything' ? [undefined] : possible) {
      if (other === value) continue;
      const rest = `in ${this.#named(round)}, instance ${instance}, though ${other === undefined ? 'anything' : valueText(other)} may have been chosen below`;
      const stored = this.#quorums.numberOf(round) === 0 ? `${content} is sent` : value === noOp ? 'no-op' : content;
      this.#fail(round, `${content} ${rest}`, `${stored} ${rest}`);
    }
    if (reporters > 0) this.#free = { round, reporters, rounds, oldest };
  }

  /**
   * A recovery depends on two sets of reports: phase 1 of its step 0 for all lower rounds, and its own reports from the
   * shared steps on. Step 0 itself sent nothing in this instance.
   */
  #possibleBeforeRecovery(
    round: number,
    instance: number,
    reports: ReadonlyMap<number, UniversalReport>,
  ): PossiblyChosen {
    const begun = round - roundStep(checked(round));
    const phase1 = this.#globalReports(begun, instance);
    const below = possiblyChosen(this.#roundsToAsk(begun, instance, phase1), phase1);
    const sharedSteps = Array.from({ length: round - begun - 1 }, (_, step) => this.#quorums.below(begun + 1 + step));
    const shared = possiblyChosen(sharedSteps, reports);
    return below === 'anything' || shared === 'anything' ? 'anything' : new Set([...below, ...shared]);
  }

  /**
   * The rounds below `round`, with one representative for each group that the reports cannot distinguish. The values that
   * may have been chosen in a round depend on its quorums, and on which reported votes are below, in and above it.
   */
  #roundsToAsk(round: number, instance: number, reports: ReadonlyMap<number, UniversalReport>): readonly RoundBelow[] {
    const oldest = this.#quorums.oldestFor(this.#quorums.numberOf(round), instance);
    const voted = new Set<number>();
    for (const report of reports.values()) if (report !== null) voted.add(report.round);
    const asked = new Map<string, RoundBelow>();
    for (const one of this.#rounds) {
      const setting = this.#quorums.numberOf(one);
      if (one >= round || setting < oldest) continue;
      const kind = this.#quorums.kindOf(one);
      let below = 0;
      for (const other of voted) if (other < one) below += 1;
      asked.set(`${setting} ${kind} ${below} ${voted.has(one)}`, this.#quorums.below(one));
    }
    return [...asked.values()];
  }

  #reportsFor(round: number, instance: number): ReadonlyMap<number, UniversalReport> {
    if (!this.#isRecovery(round)) return this.#globalReports(round - roundStep(checked(round)), instance);
    const reports = this.#local.get(round)?.get(instance) ?? [];
    return new Map(reports.map(({ acceptor, report }) => [acceptor, report]));
  }

  #globalReports(round: number, instance: number): Map<number, UniversalReport> {
    const reports = new Map<number, UniversalReport>();
    for (const [acceptor, report] of this.#global.get(round) ?? []) {
      if (report.missing.size === 0 && report.from <= instance)
        reports.set(acceptor, report.votes.get(instance) ?? null);
    }
    return reports;
  }

  #addGlobal(round: number, from: number, message: ObservedMessage): void {
    const reports = this.#global.get(round) ?? new Map<number, GlobalReport>();
    this.#global.set(round, reports);
    const report = reports.get(from) ?? {
      missing: new Set(Array.from({ length: Number(message['parts']) }, (_, part) => part)),
      from: Number(message['from']),
      votes: new Map<number, UniversalReport>(),
    };
    reports.set(from, report);
    if (!report.missing.delete(Number(message['part']))) return;
    const votes = message['votes'] as readonly (readonly [number, number, string])[];
    for (const [instance, voted, value] of votes) report.votes.set(instance, { round: voted, value });
  }

  /** A vote in the last shared step counts as a report for the recovery, even if the coordinator receives it in a late 1b. */
  #addReportedVotes(node: number, from: number, message: ObservedMessage): void {
    for (const [instance, round, value] of message['votes'] as readonly (readonly [number, number, string])[]) {
      if (isRound(round) && roundOwner(round) === node && roundStep(round) === this.#quorums.recoveryStep - 1)
        this.#addLocal(round + 1, instance, from, { round, value });
    }
  }

  #addLocal(round: number, instance: number, acceptor: number, report: UniversalReport): void {
    let byInstance = this.#local.get(round);
    if (byInstance === undefined) {
      byInstance = new InstanceWindow<LocalReport[]>();
      this.#local.set(round, byInstance);
    }
    const reports = byInstance.get(instance);
    if (reports === undefined) return byInstance.set(instance, [{ acceptor, report }]);
    const before = reports.find((one) => one.acceptor === acceptor);
    if (before === undefined) reports.push({ acceptor, report });
    else before.report ??= report;
  }

  #isRecovery(round: number): boolean {
    return roundStep(checked(round)) === this.#quorums.recoveryStep;
  }

  #named(round: number): string {
    return roundWords(round, this.#names);
  }

  /** The owner of a round is the only node that sends in it. */
  #fail(round: number, sent: string, stored = sent): never {
    throw new OracleViolation('picking', `sends ${sent}`, this.#names[roundOwner(checked(round))] ?? '?', stored);
  }
}

/** The reporters as bits, if none reported a vote. Otherwise 0. */
function unvotedReporters(reports: ReadonlyMap<number, UniversalReport>): number {
  let reporters = 0;
  for (const [acceptor, report] of reports) {
    if (report !== null) return 0;
    reporters |= 1 << acceptor;
  }
  return reporters;
}

function vote(value: unknown): UniversalReport {
  return value as UniversalReport;
}

function checked(round: number): Round {
  if (!isRound(round)) throw new OracleViolation('picking', `${round} is no round`);
  return round;
}
