import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { checkFile, type FileCheck, type FileCheckOptions } from './check-file.ts';

/** The first key has a violation, and the model runs `trouble` on the second. It first makes the file `begun`. */
function troubled(
  trouble: string,
): Readonly<{ begun: string; check: (options: FileCheckOptions) => Promise<FileCheck> }> {
  const folder = testFolder('known-violation-');
  const [history, model, begun] = [join(folder, 'history.json'), join(folder, 'model.mjs'), join(folder, 'begun')];
  const events = ['easy', 'hard'].flatMap((key) => [
    { process: 0, type: 'invoke', f: 'read', key, value: null },
    { process: 0, type: 'ok', f: 'read', key, value: key },
  ]);
  writeFileSync(history, JSON.stringify(events));
  writeFileSync(
    model,
    `import { writeFileSync } from 'node:fs';
    export default {
      name: 'troubled', initial: {}, parse: ({ input, output }) => ({ input, output }),
      step(state, input, output) {
        if (output !== 'hard') return null;
        writeFileSync(${JSON.stringify(begun)}, '');
        ${trouble}
      },
    };`,
  );
  return { begun, check: (options) => checkFile(history, { model, ...options }) };
}

function expectViolation({ verdict, file }: FileCheck, ending: string): void {
  expect(verdict).toMatchObject({ kind: 'invalid', model: 'troubled' });
  expect(verdict.kind === 'invalid' && verdict.evidence).toEqual([
    expect.stringContaining('Key "easy" is not linearizable'),
    `${ending} before the violation was explained.`,
  ]);
  expect(file?.operations.ok).toBe(2);
}

test('a known violation outlasts the time limit', async () => {
  expectViolation(await troubled('for (;;);').check({ timeLimitMs: 1_000 }), 'The time ran out');
});

test('a known violation outlasts a lack of memory', async () => {
  const { check } = troubled('for (let list = null; ; ) list = { list };');
  expectViolation(await check({ memoryLimitBytes: 2 ** 27 }), 'The memory ran out');
});

test('a known violation outlasts a signal', async () => {
  const { begun, check } = troubled('for (;;);');
  const stop = new AbortController();
  const checking = check({ signal: stop.signal });
  await vi.waitUntil(() => existsSync(begun), { timeout: 30_000 });
  // The message about the violation was sent before the file was made.
  await new Promise(setImmediate);
  await new Promise(setImmediate);
  stop.abort();
  expectViolation(await checking, 'The check was stopped');
});
