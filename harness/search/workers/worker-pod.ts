import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus, type inTurns, OperatingError, UsageError } from '#foundation';
import { JobPod, type LeasedJob, ReceivedRuns } from '#harness/cluster';
import { keepPrograms, readSimulationRecord, runFiles } from '#harness/stored';
import { type AnswerMessage, type Question, type QuestionMessage, workerVariable } from '../lab/ask-owner.ts';
import type { MirroredMachine } from './mirrored-machine.ts';

/** `machine` null: the worker simulates no definition, and only gets the paths `sent`. */
export type WorkerSupply = Readonly<{
  machine: MirroredMachine | null;
  sent: readonly string[];
  store: string;
  /** Limits the copies to all workers. */
  sending: ReturnType<typeof inTurns>;
}>;

export type WorkerCommand = Readonly<{
  args: readonly string[];
  interrupt: AbortSignal;
  /** Gets all messages except questions. */
  onMessage(message: unknown): void;
  /** Resolves when the messages so far are handled (default: at once). */
  taken?(): Promise<unknown>;
  /** Default: always. */
  mayRun?(): Promise<boolean>;
  /** What the hunt has learned (default: nothing). */
  memory?(): object;
}>;

/** The root of a worker's commands. It is a volume, because `unshare` needs a root that is a mount. */
export const mirrorFolder = '/mirror';

const saidBytesMax = 2000;

/** A running pod that performs commands for this machine. */
export class WorkerPod implements Disposable {
  readonly name: string;
  readonly #pod: JobPod;
  readonly #supply: WorkerSupply;
  readonly #received: ReceivedRuns;
  #copies = 0;
  #copying: Promise<void> = Promise.resolve();
  #isDisposed = false;

  constructor({ kubectl }: LeasedJob, name: string, supply: WorkerSupply) {
    this.name = name;
    this.#pod = new JobPod(kubectl, name, supply.machine === null ? '' : mirrorFolder);
    this.#supply = supply;
    this.#received = new ReceivedRuns(supply.store);
  }

  /** @throws OperatingError POD_LOST */
  async prepare(): Promise<void> {
    const { machine, sent } = this.#supply;
    if (machine === null) return this.#send(() => this.#pod.send(sent));
    await this.#send(() => this.#pod.prepareRoot());
    await this.#catchUp();
  }

  /** Resolves if the command has reached a verdict. @throws UsageError if it has refused to work, OperatingError POD_LOST */
  async run({ args, interrupt, onMessage, taken, mayRun, memory }: WorkerCommand): Promise<void> {
    let [said, failure]: [string, unknown] = ['', null];
    const answer = async (question: Question): Promise<AnswerMessage['answer']> => {
      if (question.about === 'memory') return JSON.stringify(memory?.() ?? null);
      if (question.about === 'taken') return Promise.resolve(taken?.()).then(() => true);
      if (question.about !== 'outdated') return question.about === 'copies' ? this.#copies : (mayRun?.() ?? true);
      const isOutdated = (await this.#supply.machine?.isOutdated(question)) ?? false;
      if (isOutdated === true) await this.#catchUp();
      return isOutdated;
    };
    const send = (message: unknown, reply: (answer: AnswerMessage) => void): void => {
      const { kind, id, question } = message as QuestionMessage;
      if (kind !== 'question') return onMessage(message);
      answer(question).then(
        (value) => reply({ id, answer: value }),
        (error: unknown) => {
          failure = error;
          this[Symbol.dispose]();
        },
      );
    };
    const write = (stream: string, text: string): void => {
      if (stream === 'stderr') said = (said + text).slice(-saidBytesMax);
    };
    const status = await this.#pod
      .run(
        { args, interrupts: [interrupt], write, send },
        { ...this.#supply.machine?.variables, [workerVariable]: '1' },
      )
      .catch((error: unknown) => {
        throw failure ?? error;
      });
    if (status <= exitStatus.unknown || interrupt.aborted) return;
    const last = said.trim().split('\n').at(-1) ?? '';
    if (status === exitStatus.usage) throw new UsageError(`pod ${this.name}: ${last}`);
    const why = status === exitStatus.failed ? last : `its command ended with status ${status}.`;
    throw new OperatingError('POD_LOST', `pod ${this.name} was lost: ${why}`);
  }

  /** The absolute path of a folder that it has named. @throws OperatingError POD_REFUSED unless that is one of its own in the store */
  pathOf(directory: string): string {
    return join(this.#received.store, this.#received.entryOf(directory));
  }

  /** Copies folders of its store to the same paths here. @throws OperatingError POD_LOST, POD_REFUSED */
  async fetch(directories: readonly string[]): Promise<void> {
    if (this.#isDisposed)
      throw new OperatingError('POD_LOST', `pod ${this.name} was lost before ${directories[0]} was copied.`);
    const fresh = directories.map((directory) => this.pathOf(directory)).filter((path) => !existsSync(path));
    await this.#pod.fetch(this.#received, directories);
    // For `retest`, as after a failing run on this machine.
    for (const { files } of fresh.flatMap((path) => readSimulationRecord(runFiles(path)) ?? [])) {
      const sent = Object.entries(files).filter(([path]) => this.#supply.machine?.files.hasSent(path));
      await keepPrograms({ files: Object.fromEntries(sent) });
    }
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    this.#pod[Symbol.dispose]();
  }

  #catchUp(): Promise<void> {
    this.#copying = this.#copying.then(async () => {
      for (const archive of this.#supply.machine?.files.archives.slice(this.#copies) ?? []) {
        await this.#send(() => this.#pod.unpack(archive));
        this.#copies += 1;
      }
    });
    return this.#copying;
  }

  #send(copy: () => Promise<void>): Promise<void> {
    return this.#supply.sending(async () => {
      if (this.#isDisposed) throw new OperatingError('POD_LOST', `pod ${this.name} was lost.`);
      await copy();
    });
  }
}
