import { cpSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';

const root = join(import.meta.dirname, '../..');

/** Fills a folder with the files that Git does not ignore, so it has no bundles and no results. A copy of the installed packages stands in for `npm ci`. */
export function makeFreshCheckout(folder: string): void {
  const { stdout } = execaSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
  for (const file of stdout.split('\0')) {
    if (file !== '' && existsSync(join(root, file))) cpSync(join(root, file), join(folder, file));
  }
  // Another user may be unable to read this checkout, so links would not do.
  const packages = readdirSync(join(root, 'node_modules')).filter(
    (name) => !['.cache', '.vite', '.vite-temp'].includes(name),
  );
  mkdirSync(join(folder, 'node_modules'));
  execaSync('cp', ['--archive', '--reflink=auto', ...packages, join(folder, 'node_modules')], {
    cwd: join(root, 'node_modules'),
  });
}
