// A key-value store for tests. The first node has the data, and the others pass requests on to it.
// node small-store.mjs NODE PORT ADDRESSES FILE [lazy]
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [, , node, port, addresses, file, mode] = process.argv;
const first = addresses.split(',')[0];
const data = new Map();
const copies = new Map();
if (existsSync(file)) for (const line of readFileSync(file, 'utf8').trim().split('\n')) data.set(...line.split(' '));

async function answer({ method, url }, body) {
  if (node !== 'n1') {
    if (mode === 'lazy' && method === 'GET' && copies.has(url)) return copies.get(url);
    const options = method === 'GET' ? {} : { method, body };
    const passed = await fetch(`http://${first}${url}`, { ...options, signal: AbortSignal.timeout(2000) });
    const known = [passed.status, await passed.text()];
    if (method === 'GET' && passed.ok) copies.set(url, known);
    return known;
  }
  if (method === 'GET') return data.has(url) ? [200, data.get(url)] : [404, ''];
  appendFileSync(file, `${url} ${body}\n`);
  data.set(url, body);
  return [200, ''];
}

async function respond(request, response) {
  let body = '';
  for await (const part of request) body += part;
  const [status, text] = await answer(request, body).catch((error) => [504, String(error)]);
  response.writeHead(status).end(text);
}

createServer((request, response) => void respond(request, response)).listen(Number(port), '127.0.0.1');
