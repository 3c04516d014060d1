/** Real bash and real curl are the judges of the reader. `CURL_LINES=1000` sets the number of lines. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect, inject, onTestFinished, test } from 'vitest';
import { seededRng, UsageError } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import type { ClusterNode } from '#interfaces';
import { curlLine, type PastedRequest } from './curl-line.ts';
import { LineSender } from './line-sender.ts';
import { lineText } from './line-text.ts';
import { lineFiles, lineVariables, randomLine } from './testing/random-line.ts';

const folder = suiteFolder('curl-');
/** The headers that docs/contributing/marks.md lists under "Further rules". */
const ownHeader =
  /^(?:content-length|transfer-encoding|connection|accept-encoding|expect|te|if-modified-since): |^if-none-match: (?!\*)/;

test('a generated line gives the request that curl sends, or a refusal', { tags: ['curl'] }, async () => {
  const received: string[] = [];
  const server = recorder(received).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  // Whatever address a line has, curl connects only to the recorder.
  const files = { ...lineFiles, '.curlrc': `connect-to = "::127.0.0.1:${port}"\nexpect100-timeout = 0.001\n` };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const count = Number(process.env['CURL_LINES'] ?? 60 * inject('effort'));
  const [wrong, refused]: [object[], object[]] = [[], []];
  let same = 0;
  for (let seed = 1; seed <= count; seed++) {
    const { line, isOrdinary } = randomLine(seededRng(seed));
    const request = read(line);
    if (typeof request === 'string') {
      if (isOrdinary) refused.push({ seed, line, request });
      continue;
    }
    await runInBash(line);
    const ofCurl = received.splice(0).map(comparable);
    await send(request, port);
    const ours = received.splice(0).map(comparable);
    expect(read(lineText(request)), line).toEqual(request);
    if (isDeepStrictEqual(ours, ofCurl)) same++;
    // A line that curl rejects has no request to compare with.
    else if (ofCurl.length > 0 || isOrdinary) wrong.push({ seed, line, ours, ofCurl });
  }
  expect(wrong.slice(0, 3)).toEqual([]);
  expect(refused.slice(Math.ceil(count * 0.03))).toEqual([]);
  expect(same).toBeGreaterThan(count * 0.8);
});

/** The request, or the message of the refusal. */
function read(line: string): PastedRequest | string {
  try {
    return curlLine(line, { variables: (name, otherwise) => lineVariables[name] ?? otherwise ?? '', folder });
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

function runInBash(line: string): Promise<unknown> {
  const env = { ...lineVariables, PATH: process.env['PATH'], HOME: folder, CURL_HOME: folder, LC_ALL: 'C.UTF-8' };
  return new Promise((resolve) => {
    execFile('bash', ['--norc', '-c', line], { cwd: folder, env, timeout: 60_000 }, resolve).stdin?.end();
  });
}

async function send(request: PastedRequest, port: number): Promise<void> {
  const home = (): ClusterNode => ({ name: 'n1', index: 0, address: '127.0.0.1', port }) as ClusterNode;
  const sender = new LineSender({ home, origin: request.origin, port, tls: null, signal: undefined });
  await sender.send(request, 'write').finally(() => sender.close());
}

/** Records the bytes of each request. It does not use `node:http`, which would reject or tidy some of them. */
function recorder(received: string[]): Server {
  return createServer((socket) => {
    let text = '';
    socket.setEncoding('latin1').on('error', () => socket.destroy());
    socket.on('data', (chunk: string) => {
      text += chunk;
      const end = text.indexOf('\r\n\r\n');
      const length = Number(/^content-length: (\d+)/im.exec(text.slice(0, end))?.[1] ?? 0);
      if (end < 0 || text.length < end + 4 + length) return;
      received.push(text);
      socket.end('HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n');
    });
  });
}

/** Leaves out the boundary of a form, the order of headers, and the spellings that differ between the versions of curl. */
function comparable(request: string): readonly string[] {
  const [, boundary = '\0'] = /; boundary=(-{20,}\w+|ballotproof-boundary)/.exec(request) ?? [];
  const [head = '', ...body] = request.replaceAll(boundary, 'BOUNDARY').split('\r\n\r\n');
  const [first = '', ...lines] = head.split('\r\n');
  const headers = new Map<string, ReadonlySet<string>>();
  for (const line of lines) {
    const name = line.slice(0, line.indexOf(':')).toLowerCase();
    const value = line.slice(name.length + 1).trim();
    const values = name === 'cookie' ? value.split(/; */) : [value.replace(/^curl\/[\d.]+$/, 'curl')];
    headers.set(name, new Set([...(headers.get(name) ?? []), ...values]));
  }
  const joined = Array.from(
    headers,
    ([name, values]) => `${name}: ${[...values].filter((value) => value !== '').join(', ')}`,
  );
  return [
    first.replaceAll(/%[\da-f]{2}/gi, (escape) => escape.toUpperCase()),
    ...joined.filter((header) => !ownHeader.test(header)).toSorted(),
    body.join('\r\n\r\n'),
  ];
}
