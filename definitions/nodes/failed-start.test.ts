import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { type FailedDefinedStart, failedStart } from './failed-start.ts';

const start: FailedDefinedStart = {
  driver: 'container',
  system: 'my-kv',
  node: 'n2',
  exit: null,
  readyTimeoutMs: 60_000,
  refusal: 'connect ECONNREFUSED',
  ports: [81, 22],
  log: { path: '/store/n2/node.log', tail: 'loading\n\n  listening on 81\n' },
};

test('a node that never becomes ready is reported with the reason, a remedy and the tail of its log', () => {
  const error = failedStart(start);
  expect(error).toBeInstanceOf(UsageError);
  expect(error.message).toBe(
    'my-kv: n2 was not ready within 60 s (connect ECONNREFUSED). It listens on the ports 22, 81. Check "port", "ready" and "command" in the definition, or raise ' +
      '"startSeconds". Its log ends with: loading / listening on 81 (/store/n2/node.log)',
  );
});

test('a server reachable only inside its container gets a hint to listen on 0.0.0.0', () => {
  expect(failedStart({ ...start, ports: [] }).message).toContain('a server must listen on 0.0.0.0');
});

test('a node that exits immediately is reported with its exit status', () => {
  const { message } = failedStart({ ...start, exit: 'exited with status 2', log: { path: 'node.log', tail: '' } });
  expect(message).toMatch(/^my-kv: n2 exited with status 2 before it was ready\. .* Its log is empty \(node\.log\)$/);
});
