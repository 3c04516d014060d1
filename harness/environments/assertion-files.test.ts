import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { AssertionFiles, assertionVariables } from './assertion-files.ts';

function failure(message: string): string {
  const record = { message, assert_type: 'always', must_hit: true, hit: true, condition: false, details: 'hunter22' };
  return `${JSON.stringify({ antithesis_assert: record })}\n`;
}

test('the assertions of all starts are kept, without secrets, and their files are removed', () => {
  const root = mkdtempSync(join(tmpdir(), 'assertion-files-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = join(root, 'assertions');
  const files = new AssertionFiles('n1', folder, { PASSWORD: 'hunter22' });
  const { ANTITHESIS_SDK_LOCAL_OUTPUT: ofSdk = '', ANTITHESIS_OUTPUT_DIR: ofScripts = '' } = assertionVariables(folder);
  writeFileSync(ofSdk, `${'x'.repeat(65_500)}\n${failure('across two chunks')}{"antithesis_assert":{"mes`);
  files.read({ renews: true });
  expect(readFileSync(ofSdk, 'utf8')).toBe('');
  writeFileSync(join(ofScripts, 'sdk.jsonl'), failure('of a script').repeat(2));
  files.read({ renews: false });
  expect(files.all.map(({ message, details }) => `${message} ${details}`)).toEqual([
    'across two chunks "[PASSWORD]"',
    'of a script "[PASSWORD]"',
  ]);
  files[Symbol.dispose]();
  files.read({ renews: true }); // an exit may be seen late
  expect(existsSync(folder)).toBe(false);
});
