import { expect, test } from 'vitest';
import { safetySideBySide } from '../safety/side-by-side.ts';
import { majorityOf } from '../systems/groups.ts';
import { nodeNames } from '../systems/nodes.ts';
import { parseZooCfg } from '../zookeeper/parse-zoo-cfg.ts';
import { type ProcedureStep, procedureSteps } from './procedure-steps.ts';

const of = (ids: string) => majorityOf(Array.from(ids, (id) => `n${id}`));
const textOf = (steps: readonly ProcedureStep[]): string =>
  steps.map((step) => `${step.kind} ${'node' in step ? step.node : nodeNames(step.after).join()}`).join('; ');

test.each([
  ['123', '12345', 'learn n4; promote n4; learn n5; promote n5'],
  ['12345', '123', 'remove n5; remove n4'],
  ['123', '124', 'remove n3; learn n4; promote n4'],
  ['123', '145', 'remove n3; learn n4; promote n4; remove n2; learn n5; promote n5'],
  ['12345', '12367', 'remove n5; remove n4; learn n6; promote n6; learn n7; promote n7'],
  ['1', '2', 'learn n2; promote n2; remove n1'],
  ['123', '123', ''],
])('the members %s become %s through learners', (today, candidate, expected) => {
  expect(textOf(procedureSteps('learners', of(today), of(candidate)))).toBe(expected);
});

test('between any members, learners keep each setting safe beside the one before it, and end at the new one', () => {
  const sets = Array.from({ length: 31 }, (_, bits) =>
    ['1', '2', '3', '4', '5'].filter((_id, at) => ((bits + 1) >> at) & 1).join(''),
  );
  for (const [today, candidate] of sets.flatMap((one) => sets.map((other) => [of(one), of(other)] as const))) {
    const settings = [today, ...procedureSteps('learners', today, candidate).map(({ after }) => after)];
    for (const [place, after] of settings.slice(1).entries())
      expect(safetySideBySide(settings[place] ?? today, after, { rounds: 'elected' })).toBe('safe');
    expect(nodeNames(settings.at(-1) ?? today).toSorted()).toEqual(nodeNames(candidate));
  }
});

test('new servers start before the one request, and old ones stop after it', () => {
  expect(textOf(procedureSteps('reconfig', of('123'), of('1245')))).toBe(
    'start n4; start n5; reconfigure n1,n2,n4,n5; stop n3',
  );
});

test.each([
  ['12345', 'reconfigure n1,n2,n3,n4,n5'],
  ['145', 'reconfigure n1,n2,n3; reconfigure n1,n4,n5; stop n2; stop n3'],
])('observers are removed first only if the quorums of %s need them', (candidate, expected) => {
  const lines = [1, 2, 3, 4, 5].map((id) => `server.${id}=h${id}:1:2${id > 3 ? ':observer' : ''}`);
  expect(textOf(procedureSteps('reconfig', parseZooCfg(lines.join('\n'), () => '').system, of(candidate)))).toBe(
    expected,
  );
});
