import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { simulatedRun } from './testing/simulated-run.ts';

/** The history of one run and the files that each node wrote, by name. */
async function written(seed: string): Promise<ReadonlyMap<string, string>> {
  const { files: run } = await simulatedRun('register', { seed, nodes: '3', timeLimit: '8', nemesisInterval: '2.5' });
  const { directory } = run;
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /^(history.*|trace\.jsonl|journal)$/.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name));
  return new Map(files.map((file) => [relative(directory, file), readFileSync(file, 'latin1')]));
}

test('a simulated run writes byte-identical history, journals and traces for the same seed only', async () => {
  const first = await written('5');
  const second = await written('5');
  expect([...first.keys()].sort()).toEqual([
    'history.jsonl',
    ...['n1', 'n2', 'n3'].flatMap((node) => [`nodes/${node}/data/journal`, `nodes/${node}/trace.jsonl`]),
  ]);
  for (const [name, bytes] of first) expect(second.get(name) === bytes, name).toBe(true);
  expect((await written('6')).get('history.jsonl')).not.toBe(first.get('history.jsonl'));
});
