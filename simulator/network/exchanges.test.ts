import { expect, test } from 'vitest';
import type { Host } from '../machine/host.ts';
import { Conversation, Exchanges } from './exchanges.ts';

/** The names of requests, of which each has some writes and gets the same answer. */
function names(requests: readonly (readonly string[])[], answer: string): readonly string[] {
  const exchanges = new Exchanges();
  const world = { exchanges, control: { wanted: new Set() }, request: { secrets: {} } };
  const [api, db] = ['api', 'db'].map((name) => ({ name, world, syncs: 0 })) as unknown as [Host, Host];
  const conversation = new Conversation(api, db);
  for (const writes of requests) {
    for (const text of writes) conversation.noteData(api, Buffer.from(text, 'latin1'), true);
    conversation.noteData(db, Buffer.from(answer), true);
  }
  return exchanges.all.map(({ words, count }) => `${count} ${words}`.trim());
}

const typed = (type: string, body: string): string =>
  `${type}\0\0${String.fromCharCode((body.length + 4) >> 8, (body.length + 4) & 255)}${body}`;
const logIn = typed('', '\0\x03\0\0user\0ann\0\0');
const prepare = typed('P', 's1\0insert into notes values ($1)\0\0\0');
const run = (text: string): string => `${typed('B', `\0s1\0\0\0\0\x01\0\0\0\x10${text}\0\0`)}${typed('S', '')}`;

test('a prepared statement has its own name', () => {
  const long = run('7'.repeat(5000));
  const split = [long.slice(0, 3), long.slice(3, 2000), long.slice(2000)];
  const requests = [[logIn], [prepare], split, [run('delete from mind')]];
  expect(names(requests, 'Z')).toEqual(['1', '3 insert into notes']);
});

test('a plain line is a command if Redis answers it', () => {
  const requests = [['HSET notes 1 sesame\r\n']];
  expect(names(requests, ':1\r\n')).toEqual(['1 HSET']);
  expect(names(requests, 'welcome\r\n')).toEqual(['1']);
});
