// A register that counts its starts in a file, prints its secret, answers SIGTERM with 7, and exits when "crash" is written.
// node contract-server.mjs PORT FILE
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [, , port, file] = process.argv;
const secret = process.env.BALLOTPROOF_CONTRACT_SECRET;
const values = new Map();
appendFileSync(file, '.');
console.log(`start ${readFileSync(file).length} with ${secret}`);
process.on('SIGTERM', () => process.stdout.write('stopped\n', () => process.exit(7)));

async function respond(request, response) {
  if (request.url === '/crash') process.stdout.write(`crashed with ${secret}\n`, () => process.exit(3));
  if (request.method === 'PUT') values.set(request.url, await text(request));
  response.writeHead(values.has(request.url) ? 200 : 404).end(values.get(request.url));
}

createServer((request, response) => void respond(request, response)).listen(Number(port));
