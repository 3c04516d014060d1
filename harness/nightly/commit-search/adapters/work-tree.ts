import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { foundSecrets, hiddenSecrets, type Variable, withoutRepository } from '#foundation';
import { removeAbandonedCheckouts, ScratchCheckout, type TaggedImages } from '#harness/cluster';
import { BorrowedRepository } from './borrowed-repository.ts';
import { LentPackages } from './lent-packages.ts';
import { nodeProject } from './node-project.ts';
import { git, trackedFiles } from './repository.ts';
import { searchPaths } from './search-paths.ts';
import type { SearchedTest } from './searched-test.ts';
import { todaysFile } from './todays-file.ts';

/** `yarn` installs only without the name of a script. */
const installation = /\b(?:npm (?:ci|i|install)|pnpm (?:i|install)|yarn install)\b|\byarn(?: +-\S+)* *(?:$|[;&|)])/m;

/** A temporary checkout, from which no node or build is led back to the code of the user's. */
export class WorkTree implements AsyncDisposable {
  readonly #scratch = new ScratchCheckout();
  readonly #test: SearchedTest;
  readonly #repository: BorrowedRepository;
  readonly #packages: LentPackages;
  readonly #signal: AbortSignal;
  readonly #installs: boolean;
  readonly tree: string = this.#scratch.tree;
  readonly store: string = this.#scratch.store;
  readonly images: TaggedImages = this.#scratch.images;
  readonly testPath: string = join(this.#scratch.folder, 'test.yaml');
  /** The environment of the commands that run in it. */
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** The installed packages that the commit lacks, because it needs another version of them and its build installs none. */
  keptBack: readonly string[] = [];
  isCreated = false;

  /** `signal` ends a checkout. */
  constructor(test: SearchedTest, signal: AbortSignal) {
    const { repository, tracked, definition, runsImages, build } = test;
    const places = { root: repository.root, tree: this.tree };
    this.#test = test;
    this.#signal = signal;
    this.#installs = installation.test(build ?? '');
    this.#repository = new BorrowedRepository(this.tree, repository, signal);
    const today = nodeProject(repository.root, tracked, { isInstalled: true });
    this.#packages = new LentPackages({
      ...places,
      today,
      project: dirname(definition),
      runsImages,
      hasBuild: build !== null,
      installs: this.#installs,
    });
    this.variables = { ...withoutRepository, ...searchPaths(process.env, { ...places, tracked }) };
  }

  /** The folder of the definition. */
  get project(): string {
    return dirname(join(this.tree, this.#test.definition));
  }

  /** The definition in the user's checkout. Its clients and checks judge each commit. */
  get todaysDefinition(): string {
    return join(this.#test.repository.root, this.#test.definition);
  }

  /** The first of these files that comes from the user's checkout, although the commit has another one. */
  todaysFile(read: readonly string[]): string | undefined {
    const { repository, tracked } = this.#test;
    return todaysFile([...new Set(read)], { root: repository.root, tree: this.tree, tracked });
  }

  /** A line that a command has printed in it, without secrets. A build also has those of the whole environment, and of files of its own. */
  hidden(line: string): string {
    const variables = Object.entries(process.env).map(([name, value = '']): Variable => [name, value]);
    const text = hiddenSecrets(line, this.#test.secrets ?? {});
    // What is hidden already keeps its name.
    return hiddenSecrets(text, foundSecrets({ variables, texts: [text.replaceAll(/\[[\w.-]+\]/g, '{}')] }));
  }

  /** Call it once, before the first checkout. @throws UsageError */
  async create(): Promise<void> {
    const { repository } = this.#test;
    await removeAbandonedCheckouts(() => undefined);
    await this.#repository.create(await git(repository, 'rev-parse', '--show-object-format'), repository.root);
    this.isCreated = true;
  }

  /** Puts the test at `testPath`. `isCalm`: without its steps. */
  writeTest({ isCalm }: Readonly<{ isCalm: boolean }>): void {
    const { textFor, calmTextFor } = this.#test;
    writeFileSync(this.testPath, ((isCalm ? calmTextFor : null) ?? textFor)(this.tree));
  }

  /** Leaves nothing of an earlier build. A commit from before the definition gets today's. @throws UsageError if files of the commit cannot be had */
  async checkOut(commit: string): Promise<void> {
    const { repository, definition } = this.#test;
    this.keptBack = [];
    await this.#repository.checkOut(commit);
    mkdirSync(this.project, { recursive: true });
    // Compose reads the variables of this machine from `.env`, which is seldom committed.
    for (const path of [definition, join(dirname(definition), '.env')])
      if (!existsSync(join(this.tree, path)) && existsSync(join(repository.root, path)))
        copyFileSync(join(repository.root, path), join(this.tree, path));
    const kept = await this.#packages.lendTo(nodeProject(this.tree, await trackedFiles(this.tree)), this.#signal);
    this.keptBack = this.#installs ? [] : kept;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#scratch[Symbol.asyncDispose]();
  }
}
