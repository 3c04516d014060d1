import { spawn } from 'node:child_process';
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { foldersUp } from './folders-up.ts';
import { orElse } from './or-else.ts';

export type GitCall = Readonly<{
  timeoutMs: number;
  /** Ends Git together with its helpers, such as a download. */
  signal?: AbortSignal | undefined;
  input?: string;
  variables?: Readonly<Record<string, string | undefined>>;
}>;

/** `failure`: the line that says why Git has failed; null: it has succeeded. `output` lacks its last newline. */
export type GitAnswer = Readonly<{ output: string; failure: string | null }>;

/** In a hook, these variables would lead Git to the repository of that hook. */
export const withoutRepository: Readonly<Record<string, undefined>> = Object.fromEntries(
  ['DIR', 'WORK_TREE', 'INDEX_FILE', 'COMMON_DIR', 'OBJECT_DIRECTORY', 'PREFIX'].map((name) => [
    `GIT_${name}`,
    undefined,
  ]),
);

/** Runs Git in the repository that has `folder`, which is a folder whose code the user runs. Git asks no questions. It never throws. */
export function callGit(folder: string, args: readonly string[], call: GitCall): Promise<GitAnswer> {
  const { timeoutMs, signal, input = '', variables } = call;
  const env = { ...process.env, ...withoutRepository, GIT_TERMINAL_PROMPT: '0', ...variables };
  const { promise, resolve } = Promise.withResolvers<GitAnswer>();
  // In its own session, Ctrl-C does not end it halfway.
  const child = spawn('git', ['--no-optional-locks', '-C', folder, ...foreignCheckout(folder), ...args], {
    env,
    detached: true,
  });
  const fail = (failure: string): void => resolve({ output: '', failure });
  const stop = (): void => {
    const { pid } = child;
    if (pid !== undefined) orElse(() => process.kill(-pid, 'SIGKILL'), false);
    fail('Git did not end in time');
  };
  const timer = setTimeout(stop, timeoutMs);
  if (signal?.aborted === true) stop();
  signal?.addEventListener('abort', stop);
  let [output, errors] = ['', ''];
  child.once('error', (error) => fail(`Git did not start: ${error.message}`));
  // A process that has no descriptors left gets no streams.
  child.stdout?.setEncoding('utf8').on('data', (part: string) => (output += part));
  child.stderr?.setEncoding('utf8').on('data', (part: string) => (errors += part));
  child.stdin?.on('error', () => undefined).end(input);
  child.once('close', (status) =>
    status === 0 ? resolve({ output: output.replace(/\n$/, ''), failure: null }) : fail(causeIn(errors, status)),
  );
  return promise.finally(() => {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  });
}

/**
 * Git refuses to discover the checkout of another user, as in a container of CI, because its settings can run programs. That protects nobody
 * from an owner of a folder on the way to `folder`, who can change the code that the user runs. So only such a checkout is named to Git, and a
 * `.git` that a stranger has put into a shared folder stays refused.
 */
function foreignCheckout(folder: string): readonly string[] {
  const way = orElse(() => foldersUp(realpathSync(folder)), []);
  const [outermost] = way.slice(-1);
  const top = [...way, ...(outermost === undefined ? [] : [dirname(outermost)])].find((one) =>
    existsSync(join(one, '.git')),
  );
  if (top === undefined) return [];
  const ownerOf = (path: string): number | null => orElse(() => lstatSync(path).uid, null);
  const [user, owner] = [process.geteuid?.(), ownerOf(join(top, '.git'))];
  if (owner === user && ownerOf(top) === user) return [];
  const isTrusted = owner === user || way.some((one) => one.length >= top.length && ownerOf(one) === owner);
  return isTrusted ? [`--git-dir=${join(top, '.git')}`, `--work-tree=${top}`] : [];
}

/** The address of a remote may have a password. */
function causeIn(errors: string, status: number | null): string {
  const lines = errors.split('\n').filter((line) => line.trim() !== '');
  const line = lines.find((one) => /^(?:fatal|error)\b/i.test(one)) ?? lines[0];
  return line?.replaceAll(/\/\/[^/\s]*@/g, '//') ?? `Git ended with status ${status ?? 'none'}`;
}
