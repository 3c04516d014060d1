import { expect, test } from 'vitest';
import { marked, markings } from './markings.ts';
import { parsed } from './testing/model-run.ts';

test.each([
  [
    '$ curl -sSLXPUT localhost:81/a -dx=1 -d y=2 | jq .',
    { method: 'PUT', origin: 'http://localhost:81', body: 'x=1&y=2' },
  ],
  [
    'curl \\\r\n  --url "localhost/a?b=$B" \\ -u ann:${C} # note',
    { method: 'GET', target: '/a?b=value-of-B', login: 'ann:value-of-C' },
  ],
  [String.raw`curl localhost --data-raw $'@it\'s\u0021\n\\n\xc3\xa9' --compressed`, { body: "@it's!\n\\né" }],
  [String.raw`curl localhost -d "{\"a\":\"\$5\n\"}" 2>&1`, { method: 'POST', body: String.raw`{"a":"$5\n"}` }],
  ["curl localhost -d '$(id) $HOME'", { body: '$(id) $HOME' }],
  [
    "curl -G localhost/{id}?a=1&b=2 --data-urlencode 'q=x & {mark}'",
    { method: 'GET', target: '/{id}?a=1&b=2&q=x+%26+{mark}', body: null },
  ],
  [
    'curl http://ann:p%40ss@localhost --json {}',
    { login: 'ann:p@ss', headers: { 'content-type': 'application/json' } },
  ],
  ["curl -G 'localhost?a=1&' -d b=2", { target: '/?a=1&b=2' }],
  [`curl localhost -F 'a="b c"'`, { body: expect.stringContaining('name="a"\r\n\r\nb c\r\n--') }],
])('reads %s', (line, request) => {
  expect(parsed(line)).toMatchObject(request);
});

test('drops the headers of a browser that would spoil the answer', () => {
  const line = `curl localhost -H 'Accept-Encoding: br' -H 'If-None-Match: "7"' -H 'Content-Length: 3' -H 'Cookie: a=1' -H 'Cookie: b=2'`;
  expect(parsed(line).headers).toEqual({ cookie: 'a=1; b=2' });
});

test.each([
  ['', /begin with "curl"/],
  ['curl localhost -d "$(date)"', /needs a shell/],
  ['curl localhost -d `date`', /needs a shell/],
  ['curl localhost; touch file', /needs a shell/],
  ["curl localhost -d 'a", /quote is not closed/],
  ['curl ^"http://localhost^"', /for Windows/],
  ['curl -sx proxy localhost', /option -x of curl/],
  ['curl localhost -d', /-d has no value/],
  ['curl localhost -d @-', /not a text file/],
  ['curl localhost -b jar.txt', /names a file/],
  ['curl localhost -u ann', /no password/],
  ['curl localhost/a localhost/b', /several addresses/],
  ['curl "localhost/{a,b}"', /add -g/],
  ['curl localhost -d {a,b}', /put quotes/],
  ['curl localhost -F "a=b;c"', /--form-string/],
  [String.raw`curl localhost -d $'\ud83d\ude00'`, /write the character itself/],
  ['curl ftp://localhost', /not one of HTTP/],
  [String.raw`curl localhost -H $'A: b\r\nC: d'`, /header is not valid/],
])('refuses %j', (line, message) => {
  expect(() => parsed(line)).toThrow(message);
});

test.each([
  [
    '{"n": 12345678901234567890, "a": {"title": "Hi"}, "state": "open"}',
    '{"n": 12345678901234567890, "a": {"title": "Hizq00007x"}, "state": "open"}',
  ],
  [
    '{"id":1,"link":"http://a.org/b#c","due":"2020-01-01"}',
    '{"id":1008,"link":"http://a.org/b?m=zq00007x#c","due":"2020-01-01"}',
  ],
  ['to=a%40b.org&password=open-sesame', 'to=azq00007x%40b.org&password=open-sesame'],
  ['title=a&other={mark}', 'title=a&other=zq00007x'],
  ['some words', 'some words zq00007x'],
  [
    String.raw`{"query":"mutation { add(text: \"a\") }"}`,
    String.raw`{"query":"mutation { add(text: \"azq00007x\") }"}`,
  ],
])('marks %s', (body, expected) => {
  const write = parsed(`curl localhost/notes -H 'Idempotency-Key: k' -d '${body}'`);
  expect(marked(write, markings(write)[0] ?? [], 7)).toMatchObject({
    body: expected,
    headers: { 'idempotency-key': 'kzq00007x' },
  });
});
