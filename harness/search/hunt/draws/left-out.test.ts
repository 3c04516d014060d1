import { expect, test } from 'vitest';
import type { SystemDefinition } from '../../../../definitions/definition.ts';
import { testedDefinition } from '../../../../definitions/tested-definition.ts';
import { loadText } from '../../../../definitions/yaml/testing/load-text.ts';
import { blackoutRun } from './blackout-run.ts';
import { Combinations, type FixedOptions } from './combinations.ts';
import { leftOutFaults, otherLeftOutFaults } from './left-out.ts';

const server = { process: () => 'exec server', ready: async () => true };
const stack: SystemDefinition = {
  ready: server.ready,
  roles: { api: { ...server, clients: true }, db: server },
  workloads: { register: () => ({ perform: async () => null }) },
};

function leftOut(given: FixedOptions, more: Partial<SystemDefinition> = {}): string {
  const system = testedDefinition({ name: 'shop', source: 'shop', definition: { ...stack, ...more } });
  const combinations = new Combinations(system, { environment: 'sim', ...given }, null);
  return leftOutFaults(combinations, combinations.draw(1)).join('\n');
}

test('power failures are left out until the definition offers or excludes them', () => {
  expect(leftOut({})).toContain('a missing sync stays unnoticed');
  expect(leftOut({}, { hunt: { without: ['power'] } })).not.toContain('power');
});

test('a system with roles is spared crashes in its first start, unless the user asks for them', () => {
  expect(leftOut({})).toContain('crashes in the very first start');
  expect(leftOut({ when: 'any', episodes: 'first-start' })).not.toContain('start');
  expect(leftOut({ when: 'log-line=ready' })).not.toContain('start');
});

test('a gate names each fault that it leaves out, with the reason', () => {
  const definition = { ...server, workloads: stack.workloads, hunt: { without: ['pause'] } };
  const system = testedDefinition({ name: 'kv', source: 'kv', definition });
  const combinations = new Combinations(system, { environment: 'sim' }, null);
  const [text] = otherLeftOutFaults(system, combinations, combinations.draw(1));
  expect(text).toMatch(/^pause[^;]*hunt\.without; kill[^;]*no \{data\};.*clock[^;]*hunt\.faults does not list/);
  expect(text).not.toContain('partition');
});

test('a stall at a place is a delay, so delays are left out only together with stalls', () => {
  const textWithout = (without: string[]): string => {
    const process: SystemDefinition['process'] = ({ data }) => `exec server ${data}`;
    const definition = { ...server, process, workloads: stack.workloads, hunt: { without } };
    const system = testedDefinition({ name: 'kv', source: 'kv', definition });
    const combinations = new Combinations(system, { environment: 'sim' }, null);
    return otherLeftOutFaults(system, combinations, combinations.draw(1)).join();
  };
  expect(textWithout([])).not.toContain('delay');
  expect(textWithout(['stall'])).toContain('delay');
});

test('marks promise that writes last, so a node without data is killed too', () => {
  const definition = loadText(['process: ./app {port}', 'marks: { write: "curl localhost:8000/notes -d text=hello" }']);
  const system = testedDefinition({ name: 'app', source: 'app', definition });
  const combinations = new Combinations(system, { environment: 'sim' }, null);
  expect(blackoutRun(combinations, 1)?.faults).toEqual([{ name: 'kill', isAtAll: true }]);
  expect(system.hunt?.needsEnding).toBe(true);
});
