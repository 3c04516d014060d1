import { readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ReservedRoom, writeEssential } from './reserved-room.ts';
import { testFolder } from './testing/test-folder.ts';

test('if no new file can be written, a spare file that is large enough becomes the file', () => {
  const folder = testFolder('reserved-room-');
  const path = join(folder, 'summary.md');
  const text = 'x'.repeat(200_000);
  const writeWithoutDraft = (): boolean => {
    rmSync(`${path}.${process.pid}`, { force: true });
    symlinkSync('missing/file', `${path}.${process.pid}`);
    return writeEssential(path, text);
  };
  {
    using room = new ReservedRoom(folder);
    expect(writeWithoutDraft()).toBe(false);
    room.growTo(text.length);
    const spares = readdirSync(folder).map((name) => statSync(join(folder, name)).ino);
    expect(writeWithoutDraft()).toBe(true);
    expect(spares).toContain(statSync(path).ino);
  }
  expect(readFileSync(path, 'utf8') === text).toBe(true);
  expect(readdirSync(folder)).toEqual(['summary.md']);
});
