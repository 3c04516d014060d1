// A key-value store for tests: n1 has the data, and the others pass requests on to it.
// node primary-store.mjs NODE PORT ADDRESSES DIRECTORY [HABIT...]
//   stale:  a node that cannot reach n1 answers a read with the value that it saw last
//   direct: nodes ask n1 for its real port once, and use that
//   chatty: nodes also send n1 heartbeats, at the address that they were given
//   shaky:  n1 answers every tenth write with 500, after it has performed it
//   frozen: n1 refuses all writes
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [, , node, port, addresses, directory, ...habits] = process.argv;
const given = addresses.split(',')[0];
const file = `${directory}/log`;
const data = new Map(
  existsSync(file)
    ? readFileSync(file, 'utf8')
        .trim()
        .split('\n')
        .map((line) => line.split(' '))
    : [],
);
const seen = new Map();
let primary = habits.includes('direct') ? null : given;
let writes = 0;

async function ask(address, url, options = {}) {
  const response = await fetch(`http://${address}${url}`, { ...options, signal: AbortSignal.timeout(500) });
  return [response.status, await response.text()];
}

async function passOn({ method, url }, body) {
  try {
    primary ??= `127.0.0.1:${(await ask(given, '/port'))[1]}`;
    const answer = await ask(primary, url, method === 'GET' ? {} : { method, body });
    if (method === 'GET') seen.set(url, answer);
    return answer;
  } catch (error) {
    return (habits.includes('stale') && method === 'GET' && seen.get(url)) || [504, String(error)];
  }
}

function perform({ method, url }, body) {
  if (url === '/port') return [200, port];
  if (method === 'GET') return data.has(url) ? [200, data.get(url)] : [404, ''];
  if (habits.includes('frozen')) return [503, ''];
  appendFileSync(file, `${url} ${body}\n`);
  data.set(url, body);
  writes += 1;
  return [habits.includes('shaky') && writes % 10 === 0 ? 500 : 200, ''];
}

async function respond(request, response) {
  let body = '';
  for await (const part of request) body += part;
  const [status, text] = node === 'n1' ? perform(request, body) : await passOn(request, body);
  response.writeHead(status).end(text);
}

if (habits.includes('chatty') && node !== 'n1') setInterval(() => void ask(given, '/port').catch(() => null), 100);
createServer((request, response) => void respond(request, response).catch(() => null)).listen(Number(port), '0.0.0.0');
