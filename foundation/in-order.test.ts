import { expect, test } from 'vitest';
import { inOrder, type Job } from './in-order.ts';

async function all<Result>(results: AsyncIterable<Result>): Promise<readonly Result[]> {
  const list: Result[] = [];
  for await (const result of results) list.push(result);
  return list;
}

test('a slow job leaves no place empty, and results keep the order of the jobs', async () => {
  const slow = Promise.withResolvers<number>();
  let running = 0;
  let most = 0;
  const jobs = [0, 1, 2, 3].map(
    (number): Job<number> =>
      async () => {
        running += 1;
        most = Math.max(most, running);
        if (number === 2) slow.resolve(0);
        const result = await (number === 0 ? slow.promise : Promise.resolve(number));
        running -= 1;
        return result;
      },
  );
  expect([await all(inOrder(jobs.values(), 2)), most]).toEqual([[0, 1, 2, 3], 2]);
});

test('after an error the other jobs are aborted and awaited', async () => {
  const ended: string[] = [];
  const endless: Job<void> = async (unwanted) => {
    await new Promise((resolve) => unwanted.addEventListener('abort', resolve));
    ended.push('aborted');
  };
  const jobs = [() => Promise.reject(new Error('refused')), endless];
  await expect(all(inOrder(jobs.values(), 2))).rejects.toThrow('refused');
  expect(ended).toEqual(['aborted']);
});
