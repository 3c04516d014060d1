import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { type Change, changeOf, stepLines } from '../change-over.ts';
import { sizes } from '../testing/sizes.ts';

const how = { method: 'rolling-restart', isTodayAssumed: false } as const;
const twoSteps = changeOf(sizes('5/3/3'), sizes('5/4/2'), how);
const learners = changeOf(sizes('3/2/2'), sizes('5/3/3'), { ...how, method: 'learners', model: { catchesUp: true } });

const scripts = 'START RESTART STOP ADD REMOVE LEARN PROMOTE RECONFIGURE CHECK REWRITE CHECK_KEYS'.split(' ');

/** Each script reads all of its input, as ssh does, and prints its call. The call whose number is `$FAILING` fails. */
const setUp = [
  `call() { while read -r _; do :; done; echo "call $*"; echo >>"$CALLS"; mapfile <"$CALLS"; [ \${#MAPFILE[@]} != "$FAILING" ]; }`,
  `CALLS=$(mktemp); trap 'rm "$CALLS"' EXIT`,
  ...scripts.map((name) => `${name}=${name}; ${name}() { call ${name} "$@"; }`),
];

/** The calls that an interactive shell makes for these lines, and the status that it has afterwards. Null: it has ended early. */
function pasted(lines: readonly string[]): Readonly<{ calls: readonly string[]; status: number | null }> {
  const input = [...setUp, ...lines, 'echo "status $?"', ''].join('\n');
  const options = { input, env: { PATH: '/usr/bin:/bin', HISTFILE: '' }, encoding: 'utf8', detached: true } as const;
  const { stdout } = spawnSync('bash', ['--norc', '--noediting', '-i'], options);
  const status = /^status (\d+)/m.exec(stdout)?.[1];
  return { calls: stdout.match(/(?<=^call ).*/gm) ?? [], status: status === undefined ? null : Number(status) };
}

const forward = ({ steps }: Change): readonly string[] => steps.flatMap(({ commands }) => commands);
const back = ({ steps }: Change): readonly string[] =>
  steps
    .flatMap((step, place) => (steps[place + 1]?.sharesWayBack ? [] : [step.back.commands]))
    .toReversed()
    .flat();

describe.each<[string, Change]>([
  ['restarts', changeOf(sizes('2/2/2'), sizes('3/2/2'), how)],
  ['two steps of restarts', changeOf(sizes('3/2/2'), sizes('3/3/1'), how)],
  ['members', changeOf(sizes('4/3/3'), sizes('2/2/2'), { ...how, method: 'members' })],
  ['learners', learners],
  ['a request', changeOf(sizes('2/2/2'), sizes('3/2/2'), { ...how, method: 'reconfig' })],
])('a whole runbook for %s', (_, change) => {
  const whole = [...forward(change), '[ $? = 0 ] && {', ...back(change), '}'];
  const { calls, status } = pasted(whole);

  test('stops at whichever call fails, there and back, and leaves the shell alive', () => {
    expect(status).toBe(0);
    for (const place of calls.keys())
      expect(pasted([`FAILING=${place + 1}`, ...whole])).toEqual({ calls: calls.slice(0, place + 1), status: 1 });
  });

  test('ends each step and each way back with a check', () => {
    for (const { commands } of change.steps.flatMap((step) => [step, step.back]))
      expect(pasted(commands).calls.at(-1)).toMatch(/^CHECK/);
  });
});

test('the screen can be pasted from its first step on', () => {
  const lines = stepLines(twoSteps, { linesMax: 100 });
  const steps = lines.slice(lines.findIndex((line) => line.startsWith('# 1. ')));
  expect(pasted(['set -e', ...steps])).toEqual(pasted(forward(twoSteps)));
});

test('a runbook that is pasted again goes on with the step that has failed', () => {
  const { calls } = pasted(['FAILING=4', ...forward(learners), 'FAILING=', ...forward(learners)]);
  expect(calls.filter((call) => /^(?:LEARN|PROMOTE)/.test(call))).toEqual([
    'LEARN n4',
    'PROMOTE n4',
    'PROMOTE n4',
    'LEARN n5',
    'PROMOTE n5',
  ]);
});

test('the way back undoes only the steps that have begun', () => {
  const { calls, status } = pasted(['FAILING=2', ...forward(learners), ...back(learners)]);
  expect([calls.filter((call) => !call.startsWith('CHECK')), status]).toEqual([['LEARN n4', 'REMOVE n4'], 0]);
});

test('the steps of another change do not count', () => {
  const { calls } = pasted([...(learners.steps[0]?.commands ?? []), ...forward(twoSteps)]);
  expect(calls[2]).toBe('RESTART n1 5/4/3');
});

test('a missing variable stops a step before its first command', () => {
  expect(pasted(['unset CHECK_KEYS', ...forward(twoSteps)])).toEqual({ calls: [], status: 1 });
});
