import type { Rng } from '#foundation';

/** The files that the lines name. */
export const lineFiles: Readonly<Record<string, string>> = {
  'note.txt': 'first line\r\nsecond & last\n',
  'note.json': '{\n  "title": "café"\n}\n',
  'my page.html': '<p>hello</p>',
  'headers.txt': 'X-One: 1\nX-Two: two words\n',
};
/** The variables that the lines name. */
export const lineVariables: Readonly<Record<string, string>> = { TOKEN: 't0k.en-42', WORDS: 'two words' };

/** `isOrdinary`: it has only parts that manuals and browsers write. */
export type RandomLine = Readonly<{ line: string; isOrdinary: boolean }>;

/** Alternatives, between ` ¦ `. */
const some = (strings: TemplateStringsArray): readonly string[] =>
  strings.raw
    .join('')
    .trim()
    .split(/\s+¦\s+/);
const texts = [
  ...some`hello ¦ two words ¦ it's ¦ say "hi" ¦ 100% ¦ a+b=c&d ¦ café ☕ 😀 ¦ $5 (net)! ¦ back\slash ¦ <b>*</b> ¦ a@b.org
    ¦ #1 ~x ¦ [1,2] ¦ {a,b} ¦ a|b ¦ %20`,
  'two\nlines',
  'a\tb',
  '',
];
const origins = some`localhost:8080 ¦ http://localhost:8080 ¦ http://127.0.0.1:8080 ¦ localhost ¦ http://localhost:80
  ¦ http://ann:p%40ss@localhost:8080 ¦ ann@localhost:81 ¦ HTTP://localhost:8080 ¦ http://[::1]:8080`;
const segments = some`notes ¦ api ¦ v1 ¦ 7 ¦ a%2Fb ¦ a%20b ¦ café ¦ it's ¦ a:b@c ¦ (x) ¦ a;b=c ¦ . ¦ .. ¦ ~ann ¦ a|b ¦ "q" ¦ a^b
  ¦ a\b ¦ \{x\} ¦ $metadata ¦ ... ¦ <id>`;
const parameters = some`a=1 ¦ q=a+b ¦ q=a%20b ¦ flag ¦ e= ¦ q=it's ¦ q="x" ¦ q=<a> ¦ q=é ¦ filter\[kind\]=note ¦ ids[]=1
  ¦ q=\{"a":1,"b":2\} ¦ next=/a/../b?c ¦ q=a|b ¦ q=100% ¦ q=a\b`;
const headers = some`Accept: application/json ¦ accept:*/* ¦ Content-Type: application/json ¦ Authorization: Bearer abc.def
  ¦ X-Api-Key:   k ¦ Range: items=0-9 ¦ Priority: u=1, i ¦ Accept: ¦ User-Agent: ¦ Content-Type: ¦ X-Empty; ¦ Accept; ¦ X-None:
  ¦ Cookie: a=1; b=2 ¦ Host: shop.test ¦ X-Name: café ¦ User-Agent: Mozilla/5.0 (X11; Linux) ¦ Referer: http://localhost/a?b=c
  ¦ X-Tag: a ¦ X-Tag: b ¦ x_under: 1 ¦ Authorization: ¦ If-None-Match: * ¦ If-Match: "7" ¦ @headers.txt ¦ Expect:`;
const browserHeaders = some`accept-language: en-US,en;q=0.9 ¦ Accept-Encoding: gzip, deflate, br ¦ Connection: keep-alive
  ¦ origin: http://localhost:8080 ¦ priority: u=1, i ¦ sec-ch-ua: "Chromium";v="130", "Not?A_Brand";v="99" ¦ sec-ch-ua-mobile: ?0
  ¦ Sec-Fetch-Mode: cors ¦ TE: trailers ¦ If-None-Match: W/"7" ¦ If-Modified-Since: Mon, 01 Jan 2024 00:00:00 GMT ¦ x-empty;`;
const formValues = some`@note.txt ¦ @note.json ¦ @my page.html ¦ <note.txt ¦ <my page.html ¦ @note.json;type=application/json
  ¦ @note.txt;filename=b.png ¦ @"note.txt";filename="a;b.c" ¦ {"a":1};type=application/json ¦ x;type=text/plain;charset=utf-8
  ¦ x; type=text/html; charset=utf-8;filename=a.txt ¦ "a;type=b" ¦ "say \"hi\"";type=text/plain ¦ x;filename=a.txt ¦ x;filename=a
  ¦ "a" b ¦ "open ¦ @note.txt;filename=a.bin;type=text/csv ¦ a ;type=text/plain`;
const settings = some`-s ¦ -sS ¦ -fsSL ¦ -i ¦ -v ¦ -k ¦ --compressed ¦ --location ¦ -o /dev/null ¦ -m 20 ¦ -w '%{http_code}\n'
  ¦ --retry 0 ¦ --http1.1 ¦ -g ¦ --globoff ¦ --path-as-is ¦ -u ann:pw ¦ -uann:a:b ¦ --user "ann:$TOKEN" ¦ -u key: ¦ -A 'my agent' ¦ -A ''
  ¦ -e http://localhost/from ¦ -e 'http://localhost/a;auto' ¦ -b a=1 ¦ --cookie 'c=3; d=4' ¦ --oauth2-bearer $TOKEN
  ¦ -H "X-Token: $TOKEN" ¦ -H X-Token:$TOKEN ¦ -H "X-Words: $WORDS." ¦ 2>/dev/null ¦ >out.txt ¦ 2>&1 ¦ &> /dev/null ¦ >> 'my out' ¦ -D -
  ¦ --no-keepalive ¦ -X POST ¦ -XPUT ¦ --request PATCH ¦ -sX GET`;
const oddities = [
  ...some`-d a=$WORDS ¦ -d "cost=$5" ¦ -d $$ ¦ -d {a,b} ¦ -d x{1..2} ¦ -d ~ ¦ -d a=~/b ¦ -X post ¦ -d $'\xe9' ¦ -d $'a\0b' ¦ -d $"a b"
    ¦ -d $'\a\e\cA\q\x9\11\u41' ¦ -F 'a=b;c' ¦ -F a=@note.txt,note.json ¦ -F 'a=b;headers=X: y' ¦ -H NoColon ¦ -H Host: ¦ -d a=$
    ¦ -d "$(echo a)" ¦ -d @- <note.txt ¦ -I ¦ --url-query a=b -G ¦ -H 'Content-Type: text/xml' ¦ --json 1 ¦ -d a=1>out.txt ¦ -d a#b
    ¦ -H 'X-A;  ' ¦ -H 'X-A; b' ¦ -T '{note.txt}' ¦ -F 'a=(' ¦ -F 'a= b ' ¦ -r 5 ¦ -F 'a=b;type=c' ¦ -d "$[1+1]"`,
  '${UNSET:-}',
  '-d "${UNSET:-a b}"',
  '-d "${UNSET:-$TOKEN}"',
  "-d ${UNSET:-'a'}",
];
const oddTargets = some`/{a,b} ¦ /[1-2] ¦ /[a-b] ¦ /[1-1] ¦ /?filter[kind]=a ¦ /a? ¦ /{one} ¦ //a ¦ /a/%2e%2e/b ¦ /{a\,b} ¦ /a\\[] ¦ /a#[1-2]`;
const endings = some`| cat ¦ |cat -n ¦ > /dev/null 2>&1 ¦ ; echo ¦ && echo done ¦ || true ¦ # it's a note ¦ ;`;

/** A line for bash that runs curl once. */
export function randomLine(rng: Rng): RandomLine {
  const chance = (percent: number): boolean => rng.int(1, 100) <= percent;
  const several = <T>(min: number, max: number, one: () => T): T[] => Array.from({ length: rng.int(min, max) }, one);
  const option = (flags: string, value: string): string => {
    const flag = rng.pick(flags.split(' '));
    return `${flag}${flag.length === 2 && value !== '' && chance(15) ? '' : ' '}${quoted(value, rng)}`;
  };
  const text = (): string => rng.pick(texts);
  const json = (): string => JSON.stringify({ title: text(), tags: [text()], n: 1 }, null, rng.pick([0, 2]));
  const data = (): string =>
    rng.pick([
      () => option('-d --data --data-raw --data-binary --data-ascii', `t=${text()}`),
      () => option('-d --data-raw --data-binary', json()),
      () => option('-d --data-raw --data-binary', rng.pick(['@note.txt', '@note.json'])),
      () => option('--data-urlencode', rng.pick([`t=${text()}`, `=x${text()}`, 'a b', 't@note.txt', '@note.txt'])),
    ])();
  const part = (): string =>
    chance(20)
      ? option('--form-string', `s=${rng.pick([...texts, ...formValues])}`)
      : option(
          '-F --form',
          `${rng.pick(['f', 'a[b]', 'my name'])}=${chance(30) ? `x${text()}` : rng.pick(formValues)}`,
        );
  const body = rng.pick([
    () => (chance(20) ? ['-r 0-99'] : []),
    () => several(1, 3, data),
    () => [data()],
    () => several(1, 2, () => option('--json', chance(80) ? json() : '@note.json')),
    () => [...several(1, 3, part), ...(chance(20) ? [option('-H', 'Content-Type: multipart/form-data')] : [])],
    () => ['-G', ...several(1, 2, () => (chance(30) ? '-d a=1' : option('--data-urlencode', `q=${text()}`)))],
    () => [option('--url-query', chance(80) ? `q=${text()}` : '+r=a%20b'), data()],
    () => [option('-T --upload-file', rng.pick(['note.txt', 'my page.html']))],
  ])();
  const path = several(0, 3, () => `/${rng.pick(segments)}`).join('') + (chance(15) ? '/' : '');
  const query = chance(50) ? `?${several(1, 3, () => rng.pick(parameters)).join('&')}` : '';
  const isOrdinary = chance(85);
  const hasOddTarget = !isOrdinary && chance(25);
  const url = rng.pick(origins) + (hasOddTarget ? rng.pick(oddTargets) : path + query + (chance(5) ? '#top' : ''));
  if (isOrdinary && chance(20)) {
    const own = rng.shuffled(browserHeaders).slice(rng.int(0, 8));
    const boundary = '----WebKitFormBoundary7MA4YWxkTrZu0gW';
    const [type, sent] = rng.pick([
      ['application/json', json()],
      [
        `multipart/form-data; boundary=${boundary}`,
        `--${boundary}\r\nContent-Disposition: form-data; name="t"\r\n\r\n${text()}\r\n--${boundary}--\r\n`,
      ],
    ] as const);
    const words = [...own, `content-type: ${type}`].map((header) => `-H ${asBrowser(header)}`);
    const all = [`curl ${asBrowser(url)}`, ...words, "-b 'sid=a1; theme=dark'", `--data-raw ${asBrowser(sent)}`];
    return { line: all.join(rng.pick([' \\\n  ', ' '])), isOrdinary };
  }
  const words = rng.shuffled([
    `${chance(10) ? '--url ' : ''}${quoted(url, rng)}`,
    ...body,
    ...several(0, 3, () => option('-H --header', rng.pick(headers))),
    ...several(0, 3, () => rng.pick(settings)),
    ...(isOrdinary || hasOddTarget ? [] : [rng.pick(oddities)]),
  ]);
  const line = `curl${words.map((word) => rng.pick([' ', ' ', '  ', '\t', ' \\\n  ']) + word).join('')}`;
  return { line: chance(25) ? `${line} ${rng.pick(endings)}` : line, isOrdinary };
}

function asBrowser(text: string): string {
  if (!/[^ -~]|[!']/.test(text)) return `'${text}'`;
  const escaped = text.replaceAll(/[\\']/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\r', '\\r');
  return `$'${escaped.replaceAll(/[!\t\u0080-\ud7ff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)}'`;
}

/** One word of bash, in any kind of quotes or in several. */
function quoted(text: string, rng: Rng): string {
  const letters = Array.from(text);
  const cut = rng.int(0, letters.length);
  const single = (): string => `'${text.replaceAll("'", rng.pick([`'\\''`, `'"'"'`]))}'`;
  const asBytes = (prefix: string, radix: number, width: number): string =>
    `$'${text.replaceAll(/[^\w ]+/g, (run) => Array.from(Buffer.from(run), (byte) => prefix + byte.toString(radix).padStart(width, '0')).join(''))}'`;
  return rng.pick([
    single,
    single,
    () => `"${text.replaceAll(/["$`]|\\(?![a-z[\]{}])/g, '\\$&')}"`,
    () => (/^[^\n\t ][^\n]*$/.test(text) ? text.replaceAll(/[^\w@%+=:,./?\u0080-\uffff-]/g, '\\$&') : single()),
    () => asBrowser(text),
    () => (rng.int(0, 1) === 0 ? asBytes('\\x', 16, 2) : asBytes('\\', 8, 3)),
    () => quoted(letters.slice(0, cut).join(''), rng) + quoted(letters.slice(cut).join(''), rng),
  ])();
}
