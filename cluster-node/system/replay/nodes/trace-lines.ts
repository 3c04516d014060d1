import { existsSync, readFileSync } from 'node:fs';
import { isObject, jsonOrNull } from '#foundation';

/**
 * The events of a trace file as JSON, by the incarnation that wrote them (from 1), without the fields that the writer adds.
 * A line torn by a crash is skipped: it is the last line of its incarnation.
 */
export function traceByLife(path: string): ReadonlyMap<number, readonly string[]> {
  const lines = new Map<number, string[]>();
  if (!existsSync(path)) return lines;
  for (const line of readFileSync(path, 'utf8').split('\n')) {
    const parsed = jsonOrNull(line);
    if (!isObject(parsed) || !('incarnation' in parsed)) continue;
    const { atNs: _, incarnation, ...event } = parsed as Line;
    const known = lines.get(incarnation);
    if (known === undefined) lines.set(incarnation, [JSON.stringify(event)]);
    else known.push(JSON.stringify(event));
  }
  return lines;
}

type Line = Readonly<Record<string, unknown> & { incarnation: number }>;
