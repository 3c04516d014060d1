import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileTextOrNull } from '#foundation';
import { storeText } from '#harness/stored';

const fileName = 'admin-ports.jsonl';

type Line = Readonly<{ node: string; port: number }>;

/** Records the administration ports of running nodes in the run's directory, so that other commands can reach the cluster. */
export class AdminPorts implements Disposable {
  readonly #path: string;

  /** `runDirectory` has to exist. */
  constructor(runDirectory: string) {
    this.#path = join(runDirectory, fileName);
  }

  /** Records the port of a node. It replaces that of an earlier start. */
  add(node: string, port: number): void {
    const line: Line = { node, port };
    storeText(this.#path, `${JSON.stringify(line)}\n`, { flag: 'a' });
  }

  /** Removes the file, because no node runs any more. */
  [Symbol.dispose](): void {
    rmSync(this.#path, { force: true });
  }
}

/** The administration ports of the run in `runDirectory`, by node. Empty if it has ended; stale if its controller was killed. */
export function adminPortsOf(runDirectory: string): ReadonlyMap<string, number> {
  const text = fileTextOrNull(join(runDirectory, fileName)) ?? '';
  const lines = text.split('\n').slice(0, -1); // the last line may be incomplete
  return new Map(lines.map((line) => JSON.parse(line) as Line).map(({ node, port }) => [node, port]));
}
