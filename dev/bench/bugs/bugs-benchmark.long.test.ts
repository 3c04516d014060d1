import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryDirectory } from '../temporary-directory.ts';
import { benchmarkBugs } from './bugs-benchmark.ts';

const definition = `process: exec python3 server.py {port}
nodes: 1
register:
  read: GET /{key}
  write: PUT /{key}?{value}
`;

/** This server forgets all values after every 40 requests. */
const server = `import itertools, socket, sys
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
for count in itertools.count():
    if count % 40 == 0:
        values = {}
    with listener.accept()[0] as client:
        for path in client.recv(4096).split()[1:2]:
            key, _, value = path.partition(b"?")
            if value:
                values[key] = value
            client.sendall(b"HTTP/1.0 %d -\\r\\n\\r\\n%s" % (200 if key in values else 404, values.get(key, b"")))
`;

describe('a definition that is given by its path', { tags: ['simulator', 'python3'] }, () => {
  test('gets the phases, the processes and the steps of its finding', async () => {
    const output = await benchmarked('5m');
    expect(output).toMatch(/Phases: +start .*, other runs .*, failing run .*, explanation /);
    expect(output).toMatch(/Processes: +command (?!0\.0).*, supervisor (?!0\.0).*, controller 0\.0.*others \d/);
    expect(output).toMatch(/Steps: +0, after/);
    expect(output).not.toContain('stopped');
  });

  test('is stopped at the limit of its CPU time', async () => {
    const output = await benchmarked('10ms');
    expect(output).toMatch(/found 0 of 1, .*the limit stopped 1 hunt/);
  });
});

async function benchmarked(cpuLimit: string): Promise<string> {
  using directory = temporaryDirectory();
  const file = join(directory.path, 'wrong.yaml');
  writeFileSync(file, definition);
  writeFileSync(join(directory.path, 'server.py'), server);
  const lines: string[] = [];
  await benchmarkBugs(['--system', file, '--explain', '--cpu-limit', cpuLimit], (line) => lines.push(line));
  return lines.join('\n');
}
