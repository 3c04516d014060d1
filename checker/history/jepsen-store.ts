import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '#foundation';

/** The files in which Jepsen stores a test's history. The first one that exists is used. */
const names = ['history.edn', 'history.edn.gz', 'history.txt', 'history.txt.gz', 'jepsen.log'];
/** Links to the most recent run, in Jepsen's `store` folder and in the folder of a test. */
const links = ['latest', 'current'];
const tailBytes = 2 ** 16;

/**
 * Finds the history of a Jepsen run in `directory`: the run's folder, or a folder with a `latest` link, such as
 * `store`. Returns null if there is none, or if `directory` is not a directory.
 */
export function historyInStore(directory: string): string | null {
  const entries = entriesOf(directory);
  const link = links.find((link) => entries.includes(link));
  return historyIn(directory) ?? (link === undefined ? null : historyIn(join(directory, link)));
}

function historyIn(directory: string): string | null {
  const entries = entriesOf(directory);
  const [name, ...others] = names.filter((name) => entries.includes(name));
  if (name === undefined) return null;
  const text = others.find((other) => other.startsWith('history.txt'));
  const isPartial =
    name === 'history.edn' && text !== undefined && orElse(() => lacksFinalPolls(join(directory, name)), false);
  return join(directory, isPartial ? text : name);
}

/** Maelstrom writes the final polls of `kafka` to `history.edn` without their results, but to `history.txt` with them. */
function lacksFinalPolls(path: string): boolean {
  const stats = statSync(path);
  const tail = Buffer.alloc(Math.min(stats.size, tailBytes));
  const file = openSync(path, 'r');
  try {
    readSync(file, tail, { position: stats.size - tail.length });
  } finally {
    closeSync(file);
  }
  return /:type :ok\b.*:value \[\[:poll\]\]/.test(tail.toString());
}

function entriesOf(path: string): readonly string[] {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true ? readdirSync(path) : [];
}
