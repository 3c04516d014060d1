import { expect, test } from 'vitest';
import { serverWords } from './server-errors.ts';

const thrown = (types: string): string =>
  `terminate called after throwing an instance of 'Torn' what(): void kv::disk::Log<T>::load(int) [with T = ${types}]: too short`;

test('a message keeps its words unless it is very long, and then loses its types instead of its middle', () => {
  expect(serverWords(thrown('int'))).toBe(thrown('int'));
  expect(serverWords(thrown(`std::tuple<${'kv::Entry, '.repeat(60)}int>`))).toBe('Torn: Log::load: too short');
  expect(serverWords(`start ${'word '.repeat(200)}end`)).toMatch(/^start .{290,300} … .{290,300} end$/);
});
