import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { Score } from './score.ts';

const file = join(import.meta.dirname, 'score.json');
const row = z.object({ verdict: z.enum(['valid', 'invalid', 'unknown']), runs: z.number() });

export function readScore(): Score {
  return z.record(z.string(), row).parse(JSON.parse(readFileSync(file, 'utf8')));
}

/** Each case gets one line, so that a diff names it. */
export function writeScore(score: Score): void {
  const lines = Object.entries(score).map(
    ([name, { verdict, runs }]) => `  "${name}": { "verdict": "${verdict}", "runs": ${runs} }`,
  );
  writeFileSync(file, `{\n${lines.join(',\n')}\n}\n`);
}
