import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { projectRoot } from '../dev/scripts/run-program.mjs';

// The command of a package, with a stand-in for the bundle of the real main.
const standIn = `
export async function main(argv) {
  if (argv[0] === 'throw') throw new Error('thrown');
  if (argv[0] === 'stop without an answer') await new Promise(() => {});
  if (argv[0] === 'throw later') {
    setTimeout(() => { throw new Error('thrown later'); });
    await new Promise(() => {});
  }
  return Number(argv[0]);
}
`;
let root = '';
let main = '';

beforeEach(() => {
  root = testFolder('ballotproof-bin-');
  main = join(root, 'dist/cli/main.js');
  cpSync(join(projectRoot, 'bin'), join(root, 'bin'), { recursive: true });
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  mkdirSync(join(root, 'dist/cli'), { recursive: true });
  writeFileSync(main, standIn);
});

test.each(['0', '1', '2', '254'])('the exit status is what main answers: %s', async (status) => {
  expect((await ballotproof(status)).status).toBe(Number(status));
});

test.each(['throw', 'throw later', 'stop without an answer'])(
  'a main that does %s is a failure of the harness',
  async (what) => {
    expect((await ballotproof(what)).status).toBe(255);
  },
);

test('a main that cannot be read is a failure of the harness', async () => {
  writeFileSync(main, 'export const main = ;');
  expect((await ballotproof('0')).status).toBe(255);
});

test('a checkout without packages says in one line what to do', async () => {
  cpSync(join(projectRoot, 'dev/scripts'), join(root, 'dev/scripts'), { recursive: true });
  expect(await ballotproof('0')).toEqual({
    status: 255,
    errors: `Ballotproof's packages are not installed. Run "npm ci" in ${root}.\n`,
  });
});

function ballotproof(arg) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(root, 'bin/ballotproof.mjs'), arg]);
    let errors = '';
    child.stderr.on('data', (text) => {
      errors += text;
    });
    child.on('close', (status) => resolve({ status, errors }));
  });
}
