import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The files in which Jepsen stores a test's history. The first one that exists is used. */
const names = ['history.edn', 'history.edn.gz', 'history.txt', 'history.txt.gz', 'jepsen.log'];
/** Links to the most recent run, in Jepsen's `store` folder and in the folder of a test. */
const links = ['latest', 'current'];

/**
 * Finds the history of a Jepsen run in `directory`: the run's folder, or a folder with a `latest` link, such as
 * `store`. Returns null if there is none, or if `directory` is not a directory.
 */
export function historyInStore(directory: string): string | null {
  const entries = entriesOf(directory);
  const name = names.find((name) => entries.includes(name));
  if (name !== undefined) return join(directory, name);
  const link = links.find((link) => entries.includes(link));
  if (link === undefined) return null;
  const linked = entriesOf(join(directory, link));
  const found = names.find((name) => linked.includes(name));
  return found === undefined ? null : join(directory, link, found);
}

function entriesOf(path: string): readonly string[] {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true ? readdirSync(path) : [];
}
