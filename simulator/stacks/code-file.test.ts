import { execFileSync } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { withSections } from '../code/elf-sections.ts';
import { namedFunctions } from '../code/program-functions.ts';
import { CodeFile } from './code-file.ts';

test('the lines of a stack come from the addr2line that is on the PATH', { tags: ['cc'] }, () => {
  const folder = testFolder('code-file-');
  const program = join(folder, 'server');
  execFileSync('cc', ['-g', '-x', 'c', '-o', program, '-'], { input: 'int main(void) { return 0; }' });
  const script = '#!/bin/sh\nshift 3\nfor at; do printf "0x$at\\nmain\\n/src/from-path.c:7\\n"; done\n';
  writeFileSync(join(folder, 'addr2line'), script, { mode: 0o755 });
  const offset =
    withSections(program, (sections) => {
      const main = namedFunctions(sections).find(({ name }) => name === 'main');
      const text = sections.get('.text');
      return main && text && main.address - text.address + text.at;
    }) ?? 0;
  const descriptor = openSync(program, 'r');
  onTestFinished(() => {
    closeSync(descriptor);
    vi.unstubAllEnvs();
  });
  vi.stubEnv('PATH', folder);

  const file = new CodeFile(descriptor, program);
  file.offsets.add(offset);
  expect(file.framesAt(offset)).toEqual([{ name: 'main', file: 'from-path.c', line: 7, isOwn: true }]);
});
