import { expect, test } from 'vitest';
import type { Completion, NodeAddress } from '#interfaces';
import { PassingEndpoint } from './passing-endpoint.ts';

const ok: Completion = { kind: 'ok', value: 1 };
const refused: Completion = { kind: 'rejected', error: 'no', errorKind: 'not-leader' };
const open: Completion = { kind: 'indefinite', error: 'no', errorKind: 'not-leader', sent: true };
const at = (node: string): NodeAddress => ({ node, client: { host: 'h', port: 1 }, adminPort: null });

/** The nodes that a client of n1 asks for a read and then for a write, and how each ends. */
async function asked(answer: (node: string, f: string) => Completion): Promise<string> {
  const seen: string[] = [];
  await using endpoint = new PassingEndpoint(at('n1'), {
    others: () => [at('n2'), at('n3')],
    connect: ({ node }) => ({
      node,
      attempt: async ({ f }) => {
        seen.push(node);
        return answer(node, f);
      },
      [Symbol.asyncDispose]: async () => undefined,
    }),
  });
  for (const f of ['read', 'write']) {
    const attempt = { client: 'c', sequence: 1, acknowledged: 1, f, value: 1, isReadOnly: f === 'read' };
    const { kind, answeredBy = 'n1' } = await endpoint.attempt(attempt, 60_000);
    seen.push(`${kind}@${answeredBy}`);
  }
  return seen.join(' ');
}

test('what a follower refuses goes on to the leader', async () => {
  expect(await asked((node) => (node === 'n3' ? ok : refused))).toBe('n1 n2 n3 ok@n3 n1 n3 ok@n3');
  expect(await asked(() => refused)).toBe('n1 n2 n3 rejected@n1 n1 n2 n3 rejected@n1');
});

test('a write that may have had an effect is not sent again', async () => {
  const answer = (node: string, f: string): Completion => (node === 'n1' ? refused : f === 'read' ? ok : open);
  expect(await asked(answer)).toBe('n1 n2 ok@n2 n1 n2 indefinite@n2');
});

test('the clients of a replica that serves reads stay there', async () => {
  expect(await asked((_node, f) => (f === 'read' ? ok : refused))).toBe('n1 ok@n1 n1 rejected@n1');
});
