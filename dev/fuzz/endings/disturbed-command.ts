import { appendFileSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { assertNever, isObject, jsonOrNull, lacksRoom, oneLine, waitUntil } from '#foundation';
import { cancelJob } from './cancel-job.ts';
import { Command } from './command.ts';
import { type Disturbance, type EndingCase, endsCommand, isNight } from './draw-case.ts';
import type { Ending, Observation } from './law.ts';
import { announcement, failingRuns, nightReports, resultCount } from './outputs.ts';
import { processes, servers, subcommands, workers } from './processes.ts';

const certify = 'quorum certify 1/1/1 --today none --system quorums.yaml --environment sim --no-explain';
const night = 'nightly suite.yaml';
const filler = 'store/other-files';
const zeros = Buffer.alloc(2 ** 20);
/** The processes of a killed command get this long to notice it. */
const leavingMs = 60_000;

/** Performs one case in the working directory, which has the stores, and a small file system at `store`. */
export class DisturbedCommand {
  /** The number of steps that came while the command was working. */
  stepsDone = 0;
  readonly #checkout: string;
  readonly #case: EndingCase;
  readonly #endings: Ending[] = [];
  readonly #neighbours: Ending['status'][] = [];
  readonly #left = new Set<string>();
  #announced: string | null = null;
  #delays: readonly string[] = [];
  #filling: NodeJS.Timeout | undefined;

  constructor(checkout: string, one: EndingCase) {
    this.#checkout = checkout;
    this.#case = one;
  }

  /** Starts the command, disturbs it, continues it, and replays its failure. */
  async observe(): Promise<Observation> {
    const { subject, hasBug, steps } = this.#case;
    const test =
      subject === 'night of hunts'
        ? `${this.#hunt} --seeds 3`
        : `run register ${this.#options} --time-limit ${this.#isSimulated ? 2 : 10}`;
    writeFileSync('suite.yaml', `time-limit: 1h\nkeep: 300KB\ntests:\n  - ${test}\n`);
    setBug(hasBug);
    const hasLauncher = steps.some(({ disturbance }) => disturbance === 'SIGKILL to the launcher');
    await this.#perform(this.#words(), (command) => this.#disturb(command), { hasLauncher });
    if (isNight(subject)) await this.#continueNight();
    else if (this.#endings[0]?.status === 'killed' && this.#isSimulated) await this.#startAgain();
    setBug(hasBug);
    const replayProblem = await this.#replay();
    return {
      hasBug,
      endings: this.#endings,
      neighbours: this.#neighbours,
      replayProblem,
      leftProcesses: [...this.#left],
      delays: this.#delays,
    };
  }

  get #isSimulated(): boolean {
    return this.#case.environment === 'sim';
  }

  get #options(): string {
    // A server that the test kills would seldom get the signal of the job.
    const nemesis = this.#isSimulated ? 'kill' : 'pause';
    return `--system tiny.yaml --environment ${this.#case.environment} --nemesis ${nemesis} --nemesis-interval 1 --rate 10`;
  }

  get #hunt(): string {
    return `hunt ${this.#options}${this.#isSimulated ? ' --workers 1' : ''} --continue --no-explain`;
  }

  get #getsSignal(): boolean {
    return this.#case.steps.some(({ disturbance }) => endsCommand(disturbance));
  }

  #words(): string {
    const { subject, seed } = this.#case;
    if (isNight(subject)) return night;
    if (subject === 'hunt') return `${this.#hunt} --seed ${seed} ${this.#getsSignal ? '--time-limit 1h' : '--seeds 3'}`;
    return `${certify} --seed ${seed}`;
  }

  async #perform(
    words: string,
    meanwhile?: (command: Command) => Promise<void>,
    start?: Readonly<{ hasLauncher: boolean }>,
  ): Promise<void> {
    const { subject } = this.#case;
    const command = new Command(this.#checkout, words.split(' '), start);
    // A page may show a failure only for a moment.
    using _watch = setInterval(() => this.#hasAnnounced(command), 250);
    await meanwhile?.(command);
    const status = await command.ended();
    const reports = isNight(subject) ? nightReports() : {};
    await waitUntil(() => processes().length === 0, { timeoutMs: leavingMs });
    for (const left of processes()) this.#left.add(left.command);
    clearInterval(this.#filling);
    rmSync(filler, { force: true });
    this.#hasAnnounced(command);
    const runs = failingRuns(command.stdout);
    this.#endings.push({ status, isCancelled: command.isCancelled, runs, reports, announced: this.#announced });
  }

  #hasAnnounced(command: Command): boolean {
    this.#announced ??= announcement(command.stderr);
    return this.#announced !== null;
  }

  async #disturb(command: Command): Promise<void> {
    const { subject, hasBug, moment, steps } = this.#case;
    const started = this.#isSimulated ? workers : servers;
    if (moment === 'before') await command.until(() => started().length > 0);
    else await command.until(() => (hasBug ? this.#hasAnnounced(command) : resultCount(command.stderr) > 0));
    for (const { delayMs, disturbance } of steps) {
      if (delayMs > 0) await sleep(delayMs);
      if (command.isWorking && (await this.#inflict(disturbance, command))) this.stepsDone += 1;
    }
    if (this.#getsSignal || subject === 'hunt' || (subject === 'certification' && hasBug)) return;
    // The others would go on for many minutes. They are cancelled when they have dealt with the disturbance.
    const before = resultCount(command.stderr);
    const awaitsFailure = hasBug && this.#filling === undefined;
    await sleep(300);
    await command.until(() => resultCount(command.stderr) > before || /^INVALID/m.test(command.stderr));
    if (awaitsFailure) await command.until(() => this.#hasAnnounced(command));
    if (command.isWorking) command.signal('SIGTERM');
  }

  /** Returns false if the target was gone. */
  async #inflict(disturbance: Disturbance, command: Command): Promise<boolean> {
    const signal = disturbance.startsWith('SIGTERM') ? 'SIGTERM' : 'SIGKILL';
    command.note(`disturbance: ${disturbance}`);
    switch (disturbance) {
      case 'SIGTERM to the command':
      case 'SIGKILL to the command':
      case 'SIGKILL to the launcher':
        return command.signal(signal);
      case 'SIGTERM to each process in turn':
        this.#delays = await cancelJob(command);
        return true;
      case 'SIGTERM to all processes':
      case 'SIGKILL to all processes':
        return command.signal(signal, processes());
      case 'SIGTERM to the subcommand':
      case 'SIGKILL to the subcommand':
        await command.until(() => subcommands().length > 0);
        // The next command of the night must not find the bug again.
        if (this.#hasAnnounced(command)) setBug(false);
        return command.signal(signal, subcommands());
      case 'SIGKILL to a worker':
        await command.until(() => workers().length > 0);
        return command.isWorking && command.signal(signal, workers().slice(0, 1));
      case 'full disk':
        fillDisk();
        this.#filling = setInterval(fillDisk, 40);
        return true;
      case 'second command':
        await this.#runSecond();
        return true;
      default:
        return assertNever(disturbance);
    }
  }

  /** A second night may be refused, or report the findings of the first, so only its effect on the first is judged. */
  async #runSecond(): Promise<void> {
    const { subject, seed } = this.#case;
    const words = isNight(subject)
      ? `${night} --time-limit 1s${seed % 2 === 0 ? ' --shard 2/2' : ''}`
      : `${this.#hunt} --seed ${seed} --seeds 1 --set build=correct`;
    const status = await new Command(this.#checkout, words.split(' ')).ended();
    if (!isNight(subject) || status === 'hung') this.#neighbours.push(status);
  }

  async #startAgain(): Promise<void> {
    const { subject, seed } = this.#case;
    setBug(false);
    await this.#perform(
      `${subject === 'hunt' ? `${this.#hunt} --seeds 1` : `${certify} --time-limit 1s`} --seed ${seed}`,
    );
  }

  /** The bug is rare, so it does not show again. */
  async #continueNight(): Promise<void> {
    setBug(false);
    if (this.#case.runsOn) {
      await this.#perform(night, async (command) => {
        await command.until(() => resultCount(command.stderr) > 0 || /^shrinking/m.test(command.stderr));
        if (command.isWorking) command.signal('SIGTERM');
      });
    }
    await this.#perform(`${night} --time-limit 1s`);
  }

  async #replay(): Promise<Observation['replayProblem']> {
    const run = this.#endings.flatMap(({ runs }) => runs?.[0] ?? []).at(-1);
    if (run === undefined || !this.#case.hasBug) return null;
    const replay = new Command(this.#checkout, ['replay', run]);
    const status = await replay.ended();
    const answer = jsonOrNull(replay.stdout);
    return status === 1
      ? null
      : oneLine(`status ${status}, ${isObject(answer) ? String(answer['sentence']) : replay.stderr}`, 300);
  }
}

function setBug(hasBug: boolean): void {
  for (const path of ['tiny.yaml', 'quorums.yaml']) {
    writeFileSync(
      `${path}.new`,
      readFileSync(path, 'utf8').replace(/build: \w+/, `build: ${hasBug ? 'buggy' : 'correct'}`),
    );
    renameSync(`${path}.new`, path);
  }
}

function fillDisk(): void {
  try {
    for (;;) appendFileSync(filler, zeros);
  } catch (error) {
    if (!lacksRoom(error)) throw error;
  }
}
