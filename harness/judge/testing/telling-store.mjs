// A store whose clients see nothing wrong, because all nodes use one folder. If it is `broken`, all that its nodes tell of themselves is.
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [node, port, data, shared, habit] = process.argv.slice(2);
const isBroken = habit === 'broken';
const own = isBroken ? node : '';

// Like some SDKs, it truncates the file. Only the first start fails.
const condition = !isBroken || existsSync(`${data}/started`);
const location = { file: 'store.go', begin_line: 7 };
const record = { message: 'has data', assert_type: 'always', must_hit: true, hit: true, condition, location };
writeFileSync(process.env.ANTITHESIS_SDK_LOCAL_OUTPUT, `${JSON.stringify({ antithesis_assert: record })}\n`);
writeFileSync(`${data}/started`, '');

async function answer(request, response) {
  const [, route, key] = request.url.split('/');
  const nowMs = Number(process.hrtime.bigint() / 1_000_000n);
  response.setHeader('revision', isBroken ? 1e15 - nowMs : nowMs);
  if (route === 'status') return response.end(JSON.stringify({ leads: isBroken || node === 'n1', term: 3 }));
  if (route === 'dump') {
    const applied = readdirSync(shared).filter((name) => name.startsWith('write-')).length;
    return response.end(JSON.stringify({ applied, hash: `${own}after ${applied}` }));
  }
  if (route === 'local' && isBroken) return response.end(own);
  const file = `${shared}/key-${key}`;
  if (request.method === 'GET') return response.end(existsSync(file) ? readFileSync(file) : '');
  const value = await text(request);
  writeFileSync(`${shared}/${node}`, value);
  renameSync(`${shared}/${node}`, file);
  writeFileSync(`${shared}/write-${node}-${process.hrtime.bigint()}`, '');
  return response.end();
}

createServer((request, response) => void answer(request, response)).listen(Number(port), '127.0.0.1');
