import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions } from './check-history.ts';
import { parseEdn } from './history/formats/parse-edn.ts';
import { readTable } from './history/read-table.ts';
import type { VerdictKind } from './verdict.ts';

/*
 * Histories recorded by other projects, with their expected verdicts. BALLOTPROOF_CORPORA names a folder whose INDEX.tsv
 * lists the file, model and verdict of each. These tests are skipped if the variable is not set.
 */
const folder = process.env['BALLOTPROOF_CORPORA'] ?? '';
const index = join(folder, 'INDEX.tsv');
const isThere = folder !== '' && existsSync(index);

/** The expected result for one file. `anything`: the corpus gives no verdict, but the check must reach one. */
type Case = Readonly<{ file: string; options: Asked; expected: VerdictKind | 'anything' }>;
type Asked = Pick<HistoryCheckOptions, 'model' | 'consistency' | 'initial' | 'unwrittenReads'>;

/** Histories in which no operation succeeded. Knossos reports them as valid; here they prove nothing. */
const withoutSuccess: ReadonlySet<string> = new Set(
  ['', '10', '11'].map((number) => `knossos/cas-register/good/mongodb-v0-ack-rollback-${number}.edn`),
);

/** One process writes 2, reads a 3 that nobody wrote, and reads 2 again. Elle ignores such reads, and reports it as valid. */
const withUnwrittenValue = 'elle-cli/elle/rw-register.json';

const cases = isThere ? casesOf(readFileSync(index, 'utf8')) : [];

describe('recorded histories', { tags: ['corpora'] }, () => {
  test('are listed', () => {
    expect(cases).not.toEqual([]);
  });

  for (const { file, options, expected } of cases) {
    test(`${file} as ${JSON.stringify(options)} is ${expected}`, async () => {
      const { table, hasRealTime } = await readTable(join(folder, file), { byKey: 'auto' });
      const verdict = checkHistory(table, { ...options, hasRealTime, now: () => performance.now() });
      if (expected === 'anything') expect(verdict.kind).not.toBe('unknown');
      else expect(verdict.kind, JSON.stringify(verdict).slice(0, 1000)).toBe(expected);
    });
  }
});

/** The index lines that refer to histories. Lists of checker calls are covered by the tests of that checker. */
function casesOf(text: string): readonly Case[] {
  return text
    .trimEnd()
    .split('\n')
    .slice(1)
    .map((line) => line.split('\t'))
    .filter(([file = '']) => !file.endsWith('/cases-dev.jsonl'))
    .flatMap(([file = '', model = '', expected = '']) => expectations(file, model, expected));
}

function expectations(file: string, model: string, expected: string): readonly Case[] {
  const options = asked(model);
  if (withoutSuccess.has(file)) return [{ file, options, expected: 'unknown' }];
  if (file === withUnwrittenValue)
    return [
      { file, options, expected: 'invalid' },
      { file, options: { ...options, unwrittenReads: 'ignored' }, expected: 'valid' },
    ];
  if (/^(?:ok|valid)/.test(expected)) return [{ file, options: options, expected: 'valid' }];
  if (/^(?:illegal|invalid)/.test(expected)) return [{ file, options, expected: 'invalid' }];
  if (/^(?:satisfies|violates)/.test(expected)) {
    return levelsIn(expected).map((level) => ({ file, options: { ...options, ...level }, expected: level.expected }));
  }
  return [{ file, options, expected: 'anything' }];
}

/** `list-append --consistency-models serializable`, `multi-register {:x 0 :y 0}`, `cas-register (start nil)`. */
function asked(model: string): Asked {
  const [, name = '', rest = ''] = /^(\S+)\s*(.*)$/.exec(model) ?? [];
  if (name === 'kv') return { model: 'key-value' };
  if (name === 'list-append' && rest !== '') return { model: name, consistency: rest.replace(/^\S+ (?=\S)/, '') };
  if (!rest.startsWith('{')) return { model: name };
  const initial = parseEdn(rest, 0, true).form as Record<string, number>;
  return { model: name, initial };
}

/** `satisfies read-committed; violates read-atomic, causal` */
function levelsIn(text: string): readonly Readonly<{ consistency: string; expected: VerdictKind }>[] {
  return text.split('; ').flatMap((clause) => {
    const [, verb, levels = ''] = /^(satisfies|violates) ([^(]*)/.exec(clause) ?? [];
    const names = levels.trim() === 'transactional causal consistency' ? ['causal'] : levels.trim().split(', ');
    // This name can mean several models of the lattice. In these corpora it means the transactional one.
    const models = names.map((name) => (name === 'causal' ? 'causal-cerone' : name));
    return models.map(
      (consistency) => ({ consistency, expected: verb === 'satisfies' ? 'valid' : 'invalid' }) as const,
    );
  });
}
