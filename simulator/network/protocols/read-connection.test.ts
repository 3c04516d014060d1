import { expect, test } from 'vitest';
import { readConnection } from './read-connection.ts';

/** Each write begins with `>` if it is the client's, and with `<` if it is the server's. Null: it stays unread. */
function read(...writes: readonly string[]): readonly (string | null)[] {
  const all = writes.map((text) => ({ isOfClient: text.startsWith('>'), data: Buffer.from(text.slice(1), 'latin1') }));
  const found = readConnection(all);
  return all.map((write) => found.get(write)?.texts.join('; ') ?? null);
}

const resp = (...words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

const number = (size: 2 | 4, value: number): string => {
  const bytes = Buffer.alloc(size);
  bytes.writeIntBE(value, 0, size);
  return bytes.toString('latin1');
};
const typed = (type: string, body = ''): string => `${type}${number(4, body.length + 4)}${body}`;
const list = (...items: readonly string[]): string => `${number(2, items.length)}${items.join('')}`;
const value = (text: string | null): string => (text === null ? number(4, -1) : `${number(4, text.length)}${text}`);
const logIn = `>${typed('', '\0\x03\0\0user\0ann\0database\0shop\0\0')}`;
const sslRequest = `>${typed('', number(4, 80_877_103))}`;
const ready = typed('Z', 'I');

test.each([
  [resp('SADD', 'orders', '271'), 'SADD orders 271'],
  [resp('MULTI') + resp('INCR', 'visits') + resp('EXEC'), 'MULTI; INCR visits; EXEC'],
  [resp('SET', 'two words', '', 'a\r\n$1\r\nb', '\xff\0'), String.raw`SET "two words" "" "a\r\n$1\r\nb" 0xff00`],
  [resp('SET', 'k', '\xff'.repeat(5000)), `SET k 0x${'ff'.repeat(32)}… (5000 bytes)`],
  [resp('AUTH', 'ann', 'sesame'), 'AUTH *** ***'],
  [resp('hello', '3', 'auth', 'ann', 'sesame'), 'hello 3 auth ann ***'],
  [resp('CONFIG', 'SET', 'requirepass', 'sesame'), 'CONFIG SET requirepass ***'],
  [resp('SENTINEL', 'SET', 'main', 'auth-pass', 'sesame'), 'SENTINEL SET main auth-pass ***'],
  [resp('ACL', 'SETUSER', 'ann', 'on', '>sesame'), 'ACL SETUSER ann on ***'],
  [resp('MIGRATE', 'n2', '1', 'k', '0', '5', 'AUTH', 'sesame'), 'MIGRATE n2 1 k 0 5 AUTH ***'],
  [resp('SET', 'auth', '5'), 'SET auth 5'],
])('a client of Redis sends %j', (bytes, text) => {
  expect(read(`>${bytes}`)).toEqual([text]);
});

test.each([
  ['+OK\r\n:1\r\n$-1\r\n$1\r\n7\r\n', 'OK; (integer) 1; (nil); "7"'],
  ["-READONLY You can't write\r\n", "(error) READONLY You can't write"],
  ['*2\r\n$4\r\nSADD\r\n*1\r\n:2\r\n', '["SADD" [(integer) 2]]'],
  ['%1\r\n+proto\r\n,1.5\r\n_\r\n', '[proto (double) 1.5]; (nil)'],
  [resp('requirepass', 'sesame'), '["requirepass" ***]'],
  ['+OK\r\n$5\r\nab', 'OK; 6 more bytes'],
  ['|1\r\n+ttl\r\n:9\r\n:1\r\n+OK\r\n', '(integer) 1 (attributes [ttl (integer) 9]); OK'],
  ['?what\r\n', null],
  ['*1\r\n'.repeat(50_000), null],
])('Redis answers %#', (bytes, text) => {
  expect(read(`>${resp('PING')}`, `<${bytes}`)[1]).toBe(text);
});

test('inline commands are read, without their passwords', () => {
  const writes = ['>AUTH "open sesame"\r\n', '<+OK\r\n', '>SET k "a b"\nINCR n\n'];
  expect(read(...writes)).toEqual(['AUTH ***', 'OK', 'SET k "a b"; INCR n']);
});

test('a request that several writes carry is named in each of them', () => {
  const [first, second] = [resp('SADD', 'orders', '271'), resp('AUTH', 'sesame')];
  const parts = [first.slice(0, 16), first.slice(16, 20), first.slice(20) + second.slice(0, -5), second.slice(-5)];
  expect(read(...parts.map((part) => `>${part}`))).toEqual([
    '(start of) SADD orders 271',
    '(part of) SADD orders 271',
    '(end of) SADD orders 271; (start of) AUTH ***',
    '(end of) AUTH ***',
  ]);
});

test.each([
  ['a length', '$9\r\nREDIS0010'],
  ['a mark', `$EOF:${'a'.repeat(40)}\r\nREDIS0010${'a'.repeat(40)}`],
])('after a snapshot with %s, a primary sends commands', (_end, snapshot) => {
  expect(
    read(`>${resp('PSYNC', '?', '-1')}`, '<\n', '<+FULLRESYNC b5 0\r\n', `<${snapshot}`, `<${resp('SADD', 's', '1')}`),
  ).toEqual(['PSYNC ? -1', 'keep-alive', 'FULLRESYNC b5 0', `snapshot of ${snapshot.length} bytes`, 'SADD s 1']);
});

test('a login to PostgreSQL shows no password, and a query shows its rows, its tag or its error', () => {
  expect(
    read(
      sslRequest,
      '<N',
      logIn,
      `<${typed('R', number(4, 3))}`,
      `>${typed('p', 'sesame\0')}`,
      `<${typed('R', number(4, 0))}${typed('S', 'TimeZone\0UTC\0')}${ready}`,
      `>${typed('Q', 'select *\n  from orders;\0')}`,
      `<${typed('T', list())}${typed('D', list(value('1'), value('a,b'), value(null)))}${typed('C', 'SELECT 1\0')}${ready}`,
      `>${typed('Q', "alter user ann password 'open ''sesame'\0")}`,
      `<${typed('E', 'SERROR\0C42501\0Mpermission denied\0\0')}`,
      `<${ready}`,
    ),
  ).toEqual([
    'SSL request',
    'no encryption',
    'log in as ann to shop',
    'authentication',
    'password ***',
    'logged in',
    'select * from orders',
    '(1, "a,b", NULL); SELECT 1',
    'alter user ann password ***',
    'ERROR 42501: permission denied',
    'ready',
  ]);
});

test('a prepared statement of PostgreSQL is shown each time that it gets parameters', () => {
  const sql = 'insert into orders values ($1, $2)';
  const parse = typed('P', `s1\0${sql}\0${list(number(4, 23), number(4, 0))}`);
  const run = (format: number, ...values: readonly (string | null)[]): string =>
    `${typed('B', `\0s1\0${list(number(2, format))}${list(...values.map(value))}${list()}`)}${typed('E', '\0\0\0\0\0')}${typed('S')}`;
  expect(
    read(
      logIn,
      `>${parse}${typed('S')}`,
      `>${run(0, '271', null)}`,
      `>${run(1, number(4, -2), number(4, 7))}`,
      `<${typed('2')}${typed('C', 'INSERT 0 1\0')}${ready}`,
    ).slice(1),
  ).toEqual([`prepare ${sql}; sync`, `${sql} with $1=271 $2=NULL`, `${sql} with $1=-2 $2=0x00000007`, 'INSERT 0 1']);
});

test.each([
  ['another protocol', ['>hello\r\n', '<+OK welcome\r\n', `>${resp('PING')}`]],
  ['a server that speaks first', [`<${resp('PING')}`, '>+PONG\r\n']],
  ['a list of numbers', [`>${resp('1', '2')}`, '<:1\r\n']],
  ['a query without a login', [`>${typed('Q', 'select 1\0')}`]],
  ['a length before other bytes', [`>${typed('', '\0\x03\0\0data')}`]],
])('%s stays unread', (_what, writes) => {
  expect(read(...writes)).toEqual(writes.map(() => null));
});

test('reading ends at encryption, and at a message that is damaged', () => {
  expect(read(sslRequest, '<S', '>\x16\x03\x01\0\x01a', `<${ready}`).slice(2)).toEqual([null, null]);
  expect(read(logIn, `>${typed('B', 'no end')}`, `>${typed('Q', 'select 1\0')}`).slice(1)).toEqual([null, null]);
});
