import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { beforeEach, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { decodeJournal, encodeJournalFrame, JournalDamage, splitCompacted } from '../journal-codec.ts';
import { paxosRules } from '../protocol/rules.ts';
import { Archive } from './archive.ts';
import { CompactingJournal } from './compacting-journal.ts';
import { FileJournal } from './file-journal.ts';
import { TraceFile } from './trace-file.ts';
import { wholeJournal, wholeTrace } from './whole-files.ts';

let path: string;
beforeEach(() => {
  const directory = testFolder('ballotproof-archive-');
  path = join(directory, 'file');
});

const large = 'x'.repeat(50_000);

describe('a journal with snapshots', () => {
  /** Runs one incarnation of a node that forgets each decision immediately. Returns the appended data. */
  async function live(decisions: number): Promise<Buffer> {
    const file = new FileJournal(path);
    let instance = file.found.frames;
    const journal = new CompactingJournal(file, paxosRules, () => instance);
    const frames: Buffer[] = [];
    while (frames.length < decisions) {
      instance += 1;
      const frame = encodeJournalFrame(instance, [{ kind: 'chosen', instance, value: large }]);
      frames.push(frame);
      await promisify(journal.append.bind(journal))(frame);
    }
    file.close();
    return Buffer.concat(frames);
  }

  function hasAllOf(appended: Buffer): boolean {
    return isDeepStrictEqual([...wholeJournal(path)], decodeJournal(appended).records);
  }

  test('stays small across several restarts, and the audit gets every appended record', async () => {
    const appended = Buffer.concat([await live(10), await live(10)]);
    expect(statSync(path).size).toBeLessThan(3 * large.length);
    expect(hasAllOf(appended)).toBe(true);
  });

  test('survives a crash between writing the archive and writing the snapshot', async () => {
    const first = await live(5);
    const { replacedFrames, appended } = splitCompacted(readFileSync(path));
    new Archive(path).write(replacedFrames + 1, appended);
    writeFileSync(`${path}.new`, 'half a snapshot');
    expect(hasAllOf(first)).toBe(true);
    const second = await live(5);
    expect(hasAllOf(Buffer.concat([first, second]))).toBe(true);
  });

  test('refuses a damaged snapshot, even if nothing was appended since', async () => {
    await live(3);
    const bytes = readFileSync(path);
    expect(splitCompacted(bytes).appended).toHaveLength(0);
    writeFileSync(path, bytes.fill(0, 30, 31));
    expect(() => new FileJournal(path)).toThrow(JournalDamage);
  });

  test('counts as damaged for the audit if part of its archive is damaged', async () => {
    await live(6);
    writeFileSync(`${path}.archive/4.br`, 'junk');
    expect(() => [...wholeJournal(path)]).toThrow('its archive has 3 of 6 frames');
  });

  test('counts as damaged for the audit if an early part of its archive is missing, or has bad bytes at its end', async () => {
    await live(6);
    const archive = new Archive(path);
    archive.write(1, Buffer.concat([archive.read(1) ?? Buffer.alloc(0), Buffer.from('junk')]));
    expect(() => [...wholeJournal(path)]).toThrow('part 1 of its archive ends with 4 bad bytes');
    rmSync(`${path}.archive/1.br`);
    expect(() => [...wholeJournal(path)]).toThrow('frame 1 is missing at byte 0');
  });
});

describe('an archived trace', () => {
  function live(from: number, to: number): void {
    const trace = new TraceFile(path, 1, { isArchived: true });
    for (let number = from; number < to; number += 1) {
      trace.write({ kind: 'alarm', message: `${number} ${large}` });
      trace.flush();
    }
    trace.close();
  }

  async function allLines(): Promise<readonly (string | null)[]> {
    const lines: (string | null)[] = [];
    for await (const batch of wholeTrace(path)) lines.push(...(batch ?? [null]));
    return lines;
  }

  test('stays small and has each line once, even after a crash before compression', async () => {
    live(0, 8);
    renameSync(path, `${path}.archive/2`);
    live(8, 22);
    expect(statSync(path).size).toBeLessThan(3 * large.length);
    const lines = await allLines();
    const numbers = lines.filter((line) => line !== '').map((line) => Number(line?.match(/\d+/)?.[0]));
    expect(numbers).toEqual(Array.from({ length: 22 }, (_, number) => number));
  });

  test('shows that a part is missing', async () => {
    live(0, 14);
    rmSync(`${path}.archive/1.br`);
    expect((await allLines()).includes(null)).toBe(true);
  });
});
