import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { endOfSnapshot } from './etcd-actions.ts';

test('a snapshot counts only if it arrives whole', async () => {
  const part = '{"result":{"remaining_bytes":"9","blob":"AA=="}}\n';
  const end = '{"result":{"blob":"AQ=="}}\n';
  expect(await endOfSnapshot(Readable.from([part, end]))).toEqual({ blob: 'AQ==' });
  for (const lines of [[], [part], [part, '{"error":{"message":"stopped"}}\n']])
    await expect(endOfSnapshot(Readable.from(lines))).rejects.toThrow('the snapshot is incomplete');
});
