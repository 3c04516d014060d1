import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { systemJson } from '#quorums';
import { drawScenario } from './draw-scenario.ts';
import { parseScenario } from './parse-scenario.ts';
import { scenarioText } from './scenario-text.ts';
import type { SimScenario } from './sim-scenario.ts';

const read = (text: string): SimScenario => parseScenario(JSON.parse(text));
const small: SimScenario = drawScenario(3, { operations: 4, nodes: 3 });
/** The error message for `small` with some fields replaced, as they might appear in a file. */
const refusal = (fields: Readonly<Record<string, unknown>>): string => {
  const file = { ...(JSON.parse(scenarioText(small)) as object), ...fields };
  try {
    parseScenario(file);
    return 'accepted';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
};

describe('a scenario file', () => {
  test('is read back unchanged, for any random scenario', () => {
    for (let seed = 1; seed <= 200; seed += 1) {
      const scenario = drawScenario(seed);
      expect(read(scenarioText(scenario))).toEqual(scenario);
    }
  });

  test('is valid for each directed scenario', () => {
    const directory = join(import.meta.dirname, '../../../testdata/directed');
    for (const file of readdirSync(directory)) {
      const text = readFileSync(join(directory, file), 'utf8');
      const { system, ...rest } = read(text);
      expect({ ...rest, system: systemJson(system) }, file).toEqual(JSON.parse(text));
    }
  });
});

describe('validation names the place and the problem in one line', () => {
  const fault = { atMs: 1, kind: 'pause', node: 'n1', forMs: 5 };
  const operation = { atMs: 1, client: 1, node: 'n1', f: 'write', key: 'x', value: 1 };
  const rule = { match: { kind: 'phase2a' }, action: { kind: 'drop' } };

  test.each([
    ['an unknown key', { faultz: [] }, 'the scenario has the unknown key "faultz"'],
    ['a report without room for a vote', { votesPerPart: 0 }, 'the scenario: votesPerPart must be '],
    ['another version', { version: 3 }, 'the scenario: version must be one of 2, not 3'],
    ['quorums that make no sense', { system: { system: 'majority', nodes: 0 } }, 'the scenario: the quorum system: '],
    [
      'a node that there is not',
      { faults: [{ ...fault, node: 'n9' }] },
      'the scenario: faults[0].node must be one of n1, n2, n3, @leader',
    ],
    [
      'a fault that the simulator lacks',
      { faults: [{ atMs: 1, kind: 'meteor' }] },
      'the scenario: faults[0].kind must be one of crash, pause',
    ],
    [
      'a key of another fault',
      { faults: [{ ...fault, keeps: 1 }] },
      'the scenario: faults[0] has the unknown key "keeps"',
    ],
    [
      'a round by request where they begin by timeouts',
      { faults: [{ atMs: 1, kind: 'let-go', node: 'n1' }] },
      'the scenario: faults[0].kind must be a different kind unless roundsBy is "request", not "let-go"',
    ],
    [
      'half an instance',
      { roundsBy: 'request', faults: [{ atMs: 1, kind: 'recover', node: 'n1', instance: 1.5 }] },
      'the scenario: faults[0].instance must be a whole number from 1',
    ],
    [
      'a value that is appended to one list twice',
      {
        operations: ['a', 'b']
          .map((key) => ({
            ...operation,
            f: 'txn',
            key: '',
            value: [
              ['append', key, 1],
              ['append', 'c', key],
            ],
          }))
          .concat({ ...operation, f: 'txn', key: '', value: [['append', 'a', 1]] }),
      },
      'the scenario: operations[2] must be an operation that does not repeat an earlier append',
    ],
    [
      'a negative time',
      { operations: [{ ...operation, atMs: -1 }] },
      'the scenario: operations[0].atMs must be a number from 0',
    ],
    [
      'a read that writes',
      { operations: [{ ...operation, f: 'read' }] },
      'the scenario: operations[0].value must be null for a read, not 1',
    ],
    [
      'half a cas',
      { operations: [{ ...operation, f: 'cas', value: [1] }] },
      'the scenario: operations[0].value must be a pair',
    ],
    [
      'a message that there is not',
      { messages: [{ ...rule, match: { kind: 'gossip' } }] },
      'the scenario: messages[0].match.kind must be one of phase1a',
    ],
    [
      'an action without its time',
      { messages: [{ ...rule, action: { kind: 'hold' } }] },
      'the scenario: messages[0].action.untilMs is missing; it must be a number from 0 to 1000000000',
    ],
    [
      'a delay that ends before it begins',
      { network: { delayMinMs: 2, delayMaxMs: 1, straggling: 0, lost: 0, duplicated: 0 } },
      'the scenario: network.delayMaxMs must be a number from 2',
    ],
    ['a mutant that there is not', { mutant: 'perfect' }, 'the scenario: mutant must be one of '],
  ])('%s', (_what, fields, message) => {
    expect(refusal(fields)).toContain(message);
    expect(refusal(fields)).not.toContain('\n');
  });

  test('the unmodified fixtures are accepted', () => {
    expect(refusal({})).toBe('accepted');
    expect(refusal({ faults: [fault], operations: [operation], messages: [rule] })).toBe('accepted');
  });
});
