import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { exitStatus, OperatingError, UsageError } from '#foundation';
import { installedInImage, type inTurns, JobPod, type Kubectl, ReceivedRuns } from '#harness/cluster';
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

/**
 * The simulator makes namespaces and mounts (`SYS_ADMIN`), gives each node a root (`SYS_CHROOT`), lets it open all files there (`DAC_OVERRIDE`), and
 * reads the memory of a program that forbids dumps (`SYS_PTRACE`). The usual profiles of seccomp and AppArmor forbid `personality` and `mount`.
 */
export const simulatorRights: object = {
  runAsUser: 0,
  runAsGroup: 0,
  capabilities: { drop: ['ALL'], add: ['SYS_ADMIN', 'SYS_CHROOT', 'DAC_OVERRIDE', 'SYS_PTRACE'] },
  seccompProfile: { type: 'Unconfined' },
  appArmorProfile: { type: 'Unconfined' },
};

const prepareMirror = `set -e; cd ${mirrorFolder}; mkdir -p proc sys dev run "./\${1%/*}"; mkdir -p -m 1777 tmp var/tmp
for folder in proc sys dev; do mount --rbind /$folder $folder; done; cp "$0" "./$1"`;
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

  constructor(kubectl: Kubectl, name: string, supply: WorkerSupply) {
    this.name = name;
    this.#pod = new JobPod(kubectl, name, supply.machine === null ? '' : mirrorFolder);
    this.#supply = supply;
    this.#received = new ReceivedRuns(supply.store);
  }

  /** @throws OperatingError POD_LOST */
  async prepare(): Promise<void> {
    const { machine, sent } = this.#supply;
    if (machine === null) return this.#send(() => this.#pod.send(sent));
    await this.#send(() => this.#pod.shell(prepareMirror, [installedInImage.node, process.execPath]));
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
