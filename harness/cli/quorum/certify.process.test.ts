import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const store = mkdtempSync(join(tmpdir(), 'certify-'));
afterAll(() => rmSync(store, { recursive: true, force: true }));

test('an unsafe change is rejected immediately, and a report page is written', async () => {
  const { status, stdout } = await callBallotproof('quorum', 'certify', '7/4/3/5', '--store', store);
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/^DO NOT: the quorums are unsafe: .+ N=7 L=5 R=3 F=5\.\n/),
  ]);
  const [directory = ''] = readdirSync(join(store, 'certificates'));
  const page = readFileSync(join(store, 'certificates', directory, 'certificate.html'), 'utf8');
  for (const text of [stdout, page]) expect(text).toMatch(/No node is in both\.\s+See it happen: .* break 7\/4\/3\/5/);
  expect(page).toContain('4 + 4 = 8 &gt; 7');
  expect(page).toContain('<strong>DO NOT:</strong> the quorums are unsafe');
});
