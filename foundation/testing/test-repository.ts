import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** By their paths. An object is written as JSON, and null removes the file or folder. */
export type TestFiles = Readonly<Record<string, string | object | null>>;

export type TestRepository = Readonly<{
  root: string;
  git: (...args: readonly string[]) => string;
  write: (files: TestFiles) => void;
  /** Writes the files, commits all changes, and returns the whole hash. */
  commit: (message: string, files?: TestFiles) => string;
}>;

const settings = [
  'user.name=Test',
  'user.email=test@example.org',
  'commit.gpgsign=false',
  'protocol.file.allow=always',
];

/** The repository in `root`, which is created if it is missing. */
export function testRepository(root: string): TestRepository {
  const options = settings.flatMap((setting) => ['-c', setting]);
  const git = (...args: readonly string[]): string =>
    execFileSync('git', [...options, ...args], { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  const write = (files: TestFiles): void => {
    for (const [name, content] of Object.entries(files)) {
      const path = join(root, name);
      mkdirSync(dirname(path), { recursive: true });
      if (content === null) rmSync(path, { recursive: true });
      else writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
    }
  };
  const commit = (message: string, files: TestFiles = {}): string => {
    write(files);
    git('add', '--all');
    git('commit', '--quiet', '--allow-empty', '--message', message);
    return git('rev-parse', 'HEAD');
  };
  mkdirSync(root, { recursive: true });
  git('init', '--quiet', '--initial-branch=main');
  return { root, git, write, commit };
}
