import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { refusedStart } from './refused-start.ts';

const start = { system: 'kv', node: 'n1', command: 'none', secrets: { KEY: 'k7Qw9zLm2Xv4' } } as const;
const refusal = (message: string): Error => Object.assign(new Error(message), { statusCode: 400 });

test.each([
  ['No command specified', 'no CMD or ENTRYPOINT'],
  ['unable to find user app: no matching entries in passwd file', 'its image has no user app.'],
  ['exec: "/bin/sh": stat /bin/sh: no such file or directory: unknown', 'Write it as a list: CMD ['],
  ['crun: executable file `kv` not found in $PATH', 'no program "kv". Check CMD and ENTRYPOINT'],
  ['exec: "k7Qw9zLm2Xv4": executable file not found in $PATH', 'no program "[KEY]"'],
])('"%s" is an error of the definition', (message, said) => {
  const error = refusedStart(refusal(message), start);
  expect(error).toBeInstanceOf(UsageError);
  expect(String(error)).toContain(said);
});

test('a failure of the engine is not blamed on the definition', () => {
  const error = refusedStart(refusal('no space left for k7Qw9zLm2Xv4'), start);
  expect(error).not.toBeInstanceOf(UsageError);
  expect(String(error)).toBe('EngineError: no space left for [KEY]');
});
