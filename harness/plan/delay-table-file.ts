import { readFileSync } from 'node:fs';
import { decodedText, parseJsonText, UsageError } from '#foundation';
import type { Zone } from '#quorums';
import { type DelayTable, delayTable } from '#quorums/report';

const form = '{"nodes": ["n1", "n2"], "ms": [[0, 5], [5, 0]], "leader": "n1", "clients": ["n2"]}';

/**
 * Reads the delay table of `--latency` or `--link-delay`: a file or inline JSON with `nodes` or `zones`, and `ms`, optionally
 * `leader` and `clients`.
 * @throws UsageError if the file cannot be read or has the wrong format
 */
export function readDelayTable(path: string, zones: readonly Zone[], option = '--latency'): DelayTable {
  try {
    const text = path.trimStart().startsWith('{') ? path : decodedText(readFileSync(path), 'the file');
    return delayTable(parseJsonText(text), zones);
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const isMissing = 'code' in error && error.code === 'ENOENT';
    const why = isMissing ? 'there is no such file' : error.message.replaceAll(/\s+/g, ' ').replace(/\.$/, '');
    throw new UsageError(`${option} ${path}: ${why}. Write one-way delays in ms as JSON, such as ${form}.`);
  }
}
