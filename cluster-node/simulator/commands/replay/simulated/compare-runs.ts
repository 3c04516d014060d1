import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunFiles } from '#harness/stored';

/**
 * The first difference between two runs of the simulator, as a sentence. Compares all files that a repetition must
 * reproduce. null: they are identical, byte for byte.
 */
export function differenceBetween(before: RunFiles, now: RunFiles, nodes: readonly string[]): string | null {
  const differences = reproducibleFiles(nodes, [before, now]).flatMap((name) => {
    const [one, other] = [before, now].map(({ directory }) => contentOf(join(directory, name)));
    return one === undefined || other === undefined ? [] : differenceIn(name, one, other);
  });
  return differences[0] ?? null;
}

/** The first difference in the first `lines` lines of the two histories. */
export function differenceInHistory(before: RunFiles, now: RunFiles, lines: number): string | null {
  const [one, other] = [before, now].map(({ history }) => firstLines(contentOf(history), lines));
  return one === undefined || other === undefined ? null : (differenceIn('history.jsonl', one, other)[0] ?? null);
}

function reproducibleFiles(nodes: readonly string[], runs: readonly RunFiles[]): readonly string[] {
  const ofNode = (node: string): readonly string[] => {
    const journal = `nodes/${node}/data/journal`;
    const folders = runs
      .map(({ directory }) => join(directory, `${journal}.archive`))
      .filter((path) => existsSync(path));
    const parts = new Set(folders.flatMap((folder) => readdirSync(folder)));
    return [`nodes/${node}/trace.jsonl`, journal, ...Array.from(parts, (part) => `${journal}.archive/${part}`)];
  };
  return ['history.jsonl', ...nodes.flatMap(ofNode)];
}

function differenceIn(name: string, one: Buffer | null, other: Buffer | null): readonly string[] {
  if (one === null || other === null) return one === other ? [] : [`only one of the runs has ${name}`];
  if (one.equals(other)) return [];
  return [name.endsWith('.jsonl') ? `${name} first differs at line ${firstDifference(one, other)}` : `${name} differs`];
}

function contentOf(path: string): Buffer | null {
  return existsSync(path) ? readFileSync(path) : null;
}

function firstLines(content: Buffer | null, lines: number): Buffer | null {
  if (content === null) return null;
  let end = 0;
  for (let line = 0; line < lines; line += 1) {
    const next = content.indexOf('\n', end);
    if (next === -1) return content;
    end = next + 1;
  }
  return content.subarray(0, end);
}

/** The number of the first different line, from 1. */
function firstDifference(one: Buffer, other: Buffer): number {
  const left = one.toString().split('\n');
  const right = other.toString().split('\n');
  const line = left.findIndex((text, place) => text !== right[place]);
  return (line === -1 ? left.length : line) + 1;
}
