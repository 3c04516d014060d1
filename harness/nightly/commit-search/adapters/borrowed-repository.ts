import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { orElse, UsageError } from '#foundation';
import { fillLargeFiles, withoutLargeFiles } from './large-files.ts';
import { type Git, git, gitIn, namesIn, type Repository, repositoryAt } from './repository.ts';

/** The settings that say where missing objects are, and how to get them. */
const fetchSetting = /^(?:(?:remote|url|http|credential|protocol|lfs)\.|core\.(?:sshcommand|askpass)$)/;

/**
 * A repository that borrows the objects of the user's, and fetches those that it lacks from the same remotes. `git worktree` would write to the
 * user's repository and run its hooks.
 */
export class BorrowedRepository {
  readonly #folder: string;
  readonly #lender: Repository | null;
  readonly #git: Git;
  readonly #signal: AbortSignal;
  #isPartial = false;
  /** The paths of the submodules of the last commit. */
  #submodules: readonly string[] = [];

  /** `lender` null: the user has no clone of this submodule. `signal` ends all calls of Git. */
  constructor(folder: string, lender: Repository | null, signal: AbortSignal) {
    this.#folder = folder;
    this.#lender = lender;
    this.#signal = signal;
    this.#git = gitIn(folder, signal);
  }

  /** `url`: the remote of a repository whose lender has none. @throws UsageError */
  async create(format: string, url: string): Promise<void> {
    const lender = this.#lender;
    mkdirSync(this.#folder, { recursive: true });
    const variables = { GIT_DEFAULT_REF_FORMAT: 'files' };
    await this.#git(['init', '--quiet', '--template=', `--object-format=${format}`], { variables });
    const settings = lender === null ? [] : await settingsOf(lender);
    this.#isPartial = settings.some(([key]) => key.endsWith('.promisor'));
    // Without a branch, Git resolves the relative address of a submodule against this remote.
    const [, first = url] = settings.find(([key]) => /^remote\..*\.url$/.test(key)) ?? [];
    const origin = settings.some(([key]) => key === 'remote.origin.url') ? [] : [['remote.origin.url', first] as const];
    const write = (name: string, text: string): void => {
      if (text !== '') writeFileSync(join(this.#folder, '.git', name), `${text}\n`, { flag: 'a', mode: 0o600 });
    };
    // The arguments of a command would show a token to all users of the machine.
    write('config', '[include]\npath = borrowed');
    write('borrowed', [...settings, ...origin].map(settingText).join('\n'));
    if (lender === null) return;
    // Git LFS finds its files beside these objects.
    write('objects/info/alternates', lender.objects);
    write('shallow', lender.boundary.join('\n'));
    // A build may ask `git describe` for its version.
    write('packed-refs', await git(lender, 'for-each-ref', '--format=%(objectname) %(refname)', 'refs/tags'));
  }

  /** Leaves only the files of `commit`, with its large files and submodules. @throws UsageError if some of them cannot be had */
  async checkOut(commit: string): Promise<void> {
    // `git clean` does not look into a submodule.
    for (const path of this.#submodules) rmSync(join(this.#folder, path), { recursive: true, force: true });
    this.#submodules = [];
    const checkout = ['checkout', '--quiet', '--force', '--no-recurse-submodules', '--detach', commit];
    await this.#git([...withoutLargeFiles, ...checkout])
      // Git only warns of a file that it could not write.
      .then(() => this.#git(['ls-files', '--deleted']))
      .then((missing) => {
        if (missing !== '') throw new UsageError(`Git could not check out ${missing.split('\n')[0]}`);
      })
      .catch((error: Error) => {
        if (!this.#isPartial) throw error;
        const remedy = 'Let Git reach its remote, or clone without "--filter".';
        throw new UsageError(`the clone is partial, and lacks files of the commit. ${remedy} ${error.message}`);
      });
    await this.#git(['clean', '-ffdxq']);
    await fillLargeFiles(this.#folder, this.#lender?.root ?? null, this.#git);
    const entries = namesIn(await this.#git(['ls-files', '-z', '--stage']));
    const links = entries.flatMap((entry) => {
      const [, hash, path] = /^160000 (\w+) \d\t(.*)/s.exec(entry) ?? [];
      return hash === undefined || path === undefined ? [] : { hash, path };
    });
    this.#submodules = links.map(({ path }) => path);
    for (const { hash, path } of links) await this.#checkOutSubmodule(path, hash);
  }

  async #checkOutSubmodule(path: string, commit: string): Promise<void> {
    const listed = await this.#git(['config', '-z', '--file', '.gitmodules', '--list']).catch(() => '');
    const isOwn = (entry: string): boolean => entry.endsWith(`.path\n${path}`);
    const name = /^submodule\.(.*)\.path\n/.exec(namesIn(listed).find(isOwn) ?? '')?.[1];
    const lender = await this.#lenderOf(path, name);
    // The user's own runs do without a submodule whose folder is empty.
    const own = this.#lender === null ? null : orElse(() => readdirSync(join(this.#lender?.root ?? '', path)), null);
    if (lender === null && (name === undefined || own?.length === 0)) return;
    const url = name === undefined ? (lender?.root ?? '') : await this.#urlOf(path, name);
    const submodule = new BorrowedRepository(join(this.#folder, path), lender, this.#signal);
    try {
      await submodule.create(await this.#git(['rev-parse', '--show-object-format']), url);
      await submodule.#fetch(commit, url);
      await submodule.checkOut(commit);
    } catch (error) {
      throw error instanceof UsageError ? new UsageError(`in the submodule ${path}, ${error.message}`) : error;
    }
  }

  /** Git keeps the clone of a submodule that has been moved or removed. */
  async #lenderOf(path: string, name: string | undefined): Promise<Repository | null> {
    if (this.#lender === null) return null;
    const { root, gitFolder } = this.#lender;
    const kept = name === undefined || name.split('/').includes('..') ? [] : [join(gitFolder, 'modules', name)];
    const found = [...kept, join(root, path, '.git')].find((one) => existsSync(one));
    return found === undefined ? null : repositoryAt(found, join(root, path)).catch(() => null);
  }

  /** The address that this commit gives, which may be relative to the remote. */
  async #urlOf(path: string, name: string): Promise<string> {
    await this.#git(['config', '--remove-section', `submodule.${name}`]).catch(() => '');
    await this.#git(['--literal-pathspecs', 'submodule', '--quiet', 'init', '--', path]);
    return this.#git(['config', `submodule.${name}.url`]);
  }

  async #fetch(commit: string, url: string): Promise<void> {
    // As in `git submodule`, an address from a commit may use only the protocols that the user allows.
    const variables = { GIT_PROTOCOL_FROM_USER: '0' };
    const fetch = ['fetch', '--quiet', '--no-tags', '--no-recurse-submodules', '--no-auto-gc', '--'];
    const has = (): Promise<boolean> =>
      this.#git(['cat-file', '-e', `${commit}^{commit}`]).then(
        () => true,
        () => false,
      );
    let why = '';
    // Some servers give out only their branches.
    for (const wanted of [
      ['origin', commit],
      [url, commit],
      [url, '+refs/heads/*:refs/remotes/origin/*'],
    ]) {
      if (await has()) return;
      await this.#git([...fetch, ...wanted], { variables }).catch((error: Error) => (why = ` ${error.message}`));
    }
    if (!(await has())) throw new UsageError(`the commit ${commit.slice(0, 7)} cannot be fetched.${why}`);
  }
}

/** Those that the user has for all repositories hold anyway, but others may depend on the folder of the lender. */
async function settingsOf(lender: Repository): Promise<readonly (readonly [string, string])[]> {
  const [all, common] = await Promise.all([
    git(lender, 'config', '-z', '--list').then(namesIn),
    gitIn('/')(['config', '-z', '--list']).then(namesIn),
  ]);
  return all.flatMap((entry) => {
    const [, key = '', value = 'true'] = /^([^\n]*)(?:\n(.*))?$/s.exec(entry) ?? [];
    if (!fetchSetting.test(key) || common.includes(entry)) return [];
    if (key === 'lfs.storage') return [[key, resolve(lender.gitFolder, value)] as const];
    const isRelative = /^remote\..*\.url$/.test(key) && !value.includes(':') && !isAbsolute(value);
    return [[key, isRelative ? resolve(lender.root, value) : value] as const];
  });
}

function settingText([key, value]: readonly [string, string]): string {
  const quoted = (text: string): string => `"${text.replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;
  const [section, ...rest] = key.split('.');
  const name = rest.pop();
  return `[${section}${rest.length === 0 ? '' : ` ${quoted(rest.join('.'))}`}]\n${name} = ${quoted(value)}`;
}
