import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
/** The code that runs in a warm supervisor: its own, and most of an inner controller. */
const folders = `simulator nemesis workloads definitions/clients definitions/nodes definitions/yaml harness/stored
  harness/cluster/simulated`.split(/\s+/);

/** A variable of a module or a class, or a collection that begins empty. A weak one forgets a run with its keys. */
const state =
  /^(?:export )?let (\w+)|^ {2}static (?!readonly|async)#?(\w+)(?::[^(]*)? = |^(?:export )?const (\w+)(?:: [^=]+)? = (?:new (?:Map|Set)\b.*\(\)|\[\]|\{\});/gm;

const harmless = {
  'definitions/clients/request-id.ts clients': 'a definition with {requestId} has a traced controller',
  'definitions/clients/request-id.ts singleRequests': 'the same',
  'definitions/yaml/key-number.ts others': 'a definition with |number has a traced controller',
  'definitions/yaml/template.ts searched': 'a template always has the same placeholders',
  'harness/cluster/simulated/namespaces.ts found': 'only the command uses it',
  'harness/cluster/simulated/supervisor-process.ts ending': 'the same',
  'harness/cluster/simulated/supervisor-process.ts idle': 'the same',
  'harness/cluster/simulated/unpacked-version.ts underWay': 'the same',
  'simulator/inner/inner-controller.ts current': 'it is null between runs',
  'simulator/inner/load-inner-program.ts areReplaced': 'the replacements have no state',
  'simulator/linux.ts polled': 'each poll fills it',
  'simulator/machine/host-memory.ts running': 'it decides only when memory is counted',
  'simulator/main.ts cpuBeforeMs': 'no run sees it',
  'simulator/network/unix-sockets.ts current': 'each new host sets it',
  'simulator/tracer/architecture/real-processor.ts description': 'a fact of the machine',
  'simulator/tracer/architecture/x64/own-cpuid.ts hasOwnHandler': 'no program sees it',
  'simulator/tracer/architecture/x64/processor.ts hasNeeded': 'a fact of the machine',
  'simulator/tracer/call-arguments.ts getters': 'a table that is filled at the start',
  'simulator/tracer/call-arguments.ts places': 'the same',
};

test('the state of modules in a supervisor ends with its run through perRun, or is known to be harmless', () => {
  const found = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${String(name)}`),
    )
    .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|\/testing\//.test(path))
    .flatMap((path) =>
      Array.from(readFileSync(join(root, path), 'utf8').matchAll(state), ([, ...names]) => `${path} ${names.join('')}`),
    );
  expect(found.toSorted()).toEqual(Object.keys(harmless));
});
