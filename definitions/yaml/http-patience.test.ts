import { expect, test } from 'vitest';
import { NoAnswer } from './http-connection.ts';
import { HttpPatience } from './http-patience.ts';

const guest = { address: 'leader:80', kind: 'write', isOwn: false };
const limitOf = async (limitMs: number | null): Promise<number | null> => limitMs;

test('a client waits a second for another node, and for its own as long as the operation may take', async () => {
  const patience = new HttpPatience(() => 0);
  expect(await patience.visit(guest, limitOf)).toBe(1000);
  expect(await patience.visit({ ...guest, isOwn: true }, limitOf)).toBeNull();
});

test('one client waits for a silent node, and its slow answer gives the others more time', async () => {
  let nowMs = 0;
  const patience = new HttpPatience(() => nowMs);
  await expect(patience.visit(guest, () => Promise.reject(new NoAnswer('late')))).rejects.toThrow('late');
  const slow = Promise.withResolvers<void>();
  const waiting = patience.visit(guest, (limitMs) => slow.promise.then(() => limitMs));
  await expect(patience.visit(guest, limitOf)).rejects.toMatchObject({ isSent: false });
  expect(await patience.visit({ ...guest, address: 'other:80' }, limitOf)).toBe(1000);
  nowMs = 1500;
  slow.resolve();
  expect(await waiting).toBeNull();
  expect(await patience.visit(guest, limitOf)).toBe(4500);
  expect(await patience.visit(guest, limitOf)).toBe(1000);
});
