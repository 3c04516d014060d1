import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const failing = '--environment sim --nemesis partition --nemesis-interval 4 --rate 20 --seed 1';

test('retest tells the fix of the tutorial from a comment, and from a store that refuses all reads', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'ballotproof-retest-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(root, 'examples/systems'), cwd, { recursive: true });
  const ballotproof = (command: string) =>
    execa(process.execPath, [join(root, 'bin/ballotproof.mjs'), ...command.split(' ')], {
      cwd,
      all: true,
      reject: false,
    });
  const ends = async (command: string, exitCode: number, text: string): Promise<void> =>
    expect(await ballotproof(command)).toMatchObject({ exitCode, all: expect.stringContaining(text) });
  const server = join(cwd, 'cached-kv/server.py');
  const fixed = readFileSync(server, 'utf8').replace(/.*key in cache.*\n.*\n/, '');

  await ends(`hunt --system cached-kv.yaml ${failing} --no-explain`, 1, 'Stale read');
  await ends('retest store/latest', 254, 'nothing has changed');
  appendFileSync(server, '# no fix\n');
  await ends('retest store/latest', 1, 'it still fails');
  writeFileSync(server, fixed);
  await ends('retest store/latest --seeds 30 --time-limit 1h', 0, '0 of 30 now');
  writeFileSync(server, fixed.replace(/( +)def do_GET\(self\):\n/, '$&$1    return self.send_error(503)\n'));
  expect((await ballotproof('retest store/latest --seeds 10')).exitCode).not.toBe(0);
});
