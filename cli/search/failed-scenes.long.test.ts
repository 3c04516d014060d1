import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');
const head = 'system: cas-paxos.yaml\noptions: { quorums: 3/2/2 }\nrounds: 3\nscene:';
const longScene = `${head}
  - { read: n3 }
  - { write: n1, waves: [n2, nobody], stops: true }
  - { read: n2, waves: [n1] }
  - { read: n3, waves: [n2] }
  - { write: n2 }`;

test('a failed scene is reduced to a test file that tells the bug from the fix', {
  tags: ['simulator', 'python3'],
}, async () => {
  const folder = testFolder('ballotproof-scenes-');
  for (const name of ['cas-paxos', 'cas-paxos.yaml'])
    cpSync(join(examples, name), join(folder, name), { recursive: true });
  const call = async (...words: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await callBallotproof(...words, '--workers', '1', '--store', join(folder, 'store'));
    return unwrapped(stdout) || stderr;
  };
  const [server, written] = [join(folder, 'cas-paxos/server.py'), join(folder, 'test.yaml')];
  const correct = readFileSync(server, 'utf8');
  // A read answers without its second phase.
  writeFileSync(server, correct.replace(/^( *)votes = await/m, '$1if value == picked["value"]: return 200, value\n$&'));
  writeFileSync(written, longScene);

  const [, run = ''] = /replay (\S+)/.exec(await call('retest', written, '--seeds', '1')) ?? [];
  expect(readFileSync(join(run, 'report.html'), 'utf8')).toMatch(/It failed in message schedule 1,.*class="scene"/s);
  const shrunk = await call('shrink', run);
  expect(shrunk).toMatch(/reduced from 5 to 3 steps.*fails 3 of 3 runs.*n3 answers "read" with null/s);
  const [, reduced = ''] = /Regression test: +(\S+)/.exec(shrunk) ?? [];
  expect(readFileSync(reduced, 'utf8')).toMatch(/^failed: 3 of 3 runs\nreached:\n {2}operations: /m);
  expect(await call('retest', reduced, '--seeds', '1')).toMatch(/^INVALID: .*in the recorded way/);

  writeFileSync(server, correct);
  expect(await call('retest', reduced, '--seeds', '1')).toMatch(/^VALID: /);
  writeFileSync(written, `${head} [{ resume: n3, waves: [n2] }, { write: n1, waves: [n2] }]`);
  expect(await call('retest', written, '--seeds', '1')).toMatch(/^UNKNOWN: .*step 1 \(resume\) took no effect/);
});
