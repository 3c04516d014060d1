import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkHistory } from '../check-history.ts';
import { randomHistory } from '../testing/random-history.ts';
import type { Op } from './op.ts';
import { readTable } from './read-table.ts';
import { tableOfOps } from './table-rows.ts';
import { ednLines, jsonLines } from './write-table.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('forms-');
});

/** Formats a value as Jepsen does, in EDN. Register values look like JSON without commas. */
const edn = (value: unknown): string => JSON.stringify(value).replaceAll('null', 'nil').replaceAll(',', ' ');
const printedOp = ({ process, type, f, value, error }: Op): string =>
  `${process}\t:${type}\t:${f}\t${edn(value)}${error === undefined ? '' : `\t:${error}`}`;

/** One record per operation, in completion order, as recorders write them. */
function intervalLines(ops: readonly Op[]): string {
  const begun = new Map<Op['process'], Op>();
  const lines: string[] = [];
  for (const op of ops) {
    const start = begun.get(op.process);
    if (op.type === 'invoke') begun.set(op.process, op);
    else if (start !== undefined) {
      const { process, f, value } = start;
      const times = { start: start.index, end: op.index };
      lines.push(`${JSON.stringify({ process, f, value, output: op.value, type: op.type, ...times })}\n`);
    }
  }
  return lines.join('');
}

const forms: Readonly<Record<string, (ops: readonly Op[]) => string>> = {
  'JSON lines': (ops) => [...jsonLines(tableOfOps(ops))].join(''),
  'a list in JSON': (ops) => JSON.stringify(ops, null, 2),
  'maps in EDN': (ops) => [...ednLines(tableOfOps(ops))].join(''),
  'a vector in EDN': (ops) => `[${[...ednLines(tableOfOps(ops))].join('')}]\n`,
  'history.txt': (ops) => ops.map((op) => `${printedOp(op)}\n`).join(''),
  'jepsen.log': (ops) =>
    ops.map((op) => `2021-12-22 16:27:00,040{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ${printedOp(op)}\n`).join(''),
  'the console of Jepsen': (ops) =>
    ops.map((op) => `INFO [2021-12-22 16:27:00,040] jepsen worker 1 - jepsen.util ${printedOp(op)}\n`).join(''),
  'operations with start and end': intervalLines,
};

function withoutKey({ index, process, type, f, value, timeNs, error }: Op): Op {
  return { index, process, type, f, value, timeNs, ...(error === undefined ? {} : { error }) };
}

/** Changes that editors and shells make to a file. */
const changes: readonly (readonly [string, (text: string) => string | Uint8Array])[] = [
  ['nothing', (text) => text],
  ['a byte order mark', (text) => `\uFEFF${text}`],
  ['line ends of Windows', (text) => text.replaceAll('\n', '\r\n')],
  ['UTF-16', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16, high byte first', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['empty lines', (text) => `\n\n${text.replaceAll('\n', '\n\n')}\n`],
  ['a title', (text) => `History of run 7 (register)\n\n${text}`],
  ['a title in Markdown', (text) => `# Run 7\n${text}`],
  ['a code block', (text) => `The run of today:\n\n\`\`\`\n${text.trimEnd()}\n\`\`\`\nIs it fine?\n`],
  ['colours', (text) => text.replaceAll('INFO', '\u001b[32mINFO\u001b[0m')],
];

test('300 random histories get the same verdict in every format, even if altered by editors or shells', async () => {
  const verdicts = { valid: 0, invalid: 0, unknown: 0 };
  for (let seed = 0; seed < 300; seed += 1) {
    const ops = randomHistory({
      seed,
      clients: 3,
      keys: 1,
      operations: 12,
      values: seed % 2 === 0 ? 'unique' : 3,
      crashPercent: 10,
      wrongReadPercent: 10,
    }).map(withoutKey);
    const { kind } = checkHistory(ops, { model: 'register' });
    verdicts[kind] += 1;
    const readings = Object.entries(forms).map(async ([form, write], place) => {
      const [change, changed] = changes[(seed + place) % changes.length] ?? ['nothing', (text: string) => text];
      const path = join(directory, String(place));
      await writeFile(path, changed(write(ops)));
      const { table } = await readTable(path, { byKey: 'auto' });
      expect(checkHistory(table, { model: 'register' }).kind, `seed ${seed} as ${form} with ${change}`).toBe(kind);
    });
    await Promise.all(readings);
  }
  expect(verdicts.valid).toBeGreaterThan(50);
  expect(verdicts.invalid).toBeGreaterThan(50);
}, 60_000);
