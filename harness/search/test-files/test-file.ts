/** The keys of a test file. People commit these files, so a key keeps its meaning and its default in later releases. */

import { durationMs, UsageError } from '#foundation';
import { is, keyName } from '#harness/plan';
import type { CostLimit } from '#interfaces';
import type { Reach } from '../retest/reach/reach.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { type Optional, sceneStepSchema, type WrittenSceneStep } from './written-scene.ts';

export type TestFile = Readonly<{ system: string }> &
  Optional<{
    antithesis: Readonly<{ services: string; allow?: readonly string[] | undefined }>;
    environment: (typeof fileEnvironments)[number];
    steps: readonly (string | WrittenStep)[];
    leader: string;
    changed: string;
    scene: readonly WrittenSceneStep[];
    set: Readonly<Record<string, string>>;
    workload: string;
    options: Optional<Record<string, string>>;
    registers: Readonly<{ atOnce: number; operations: number }>;
    realPower: boolean;
    costLimit: CostLimit;
    windows: boolean;
    whole: boolean;
    rounds: number;
    failure: readonly string[];
    failed: Rate;
    builds: Readonly<Record<string, string>>;
    reached: Reach;
    checks: readonly string[];
  }>;

export type WrittenStep = Readonly<{ fault: string }> &
  Optional<
    { at: readonly string[]; clocks: readonly string[]; aim: 'leader' | 'that' | 'same' } & Record<
      'other' | 'when' | 'by',
      string
    > &
      Record<(typeof timeKeys)[number] | 'nth' | 'times' | 'writes' | 'untilStep' | 'untilWrites', number> &
      Record<'afterHeal' | 'background' | 'firstStart' | 'outlastsNext' | 'optional', boolean>
  >;

/** The first is the default. */
export const fileEnvironments = ['sim', 'docker', 'process'] as const;

/** The keys of a step that have a unit in the file, and are milliseconds here. */
export const timeKeys = [
  'delay',
  'offset',
  'wait',
  'spread',
  'within',
  'after',
  'strikeWithin',
  'writesBefore',
  'for',
] as const;

/** The defaults. Times are multiples of `--nemesis-interval`. */
export const usual = { rounds: 8, plays: 24, rate: '20', for: 1, within: 6, strikeWithin: 4 } as const;

/** The fault of a step that only waits, aims or writes. */
export const noFault = 'none';

/** The options of `run` that neither choose the steps nor have a key of their own. */
export const optionNames: readonly string[] = [
  'nodes',
  'quorums',
  'unsafe-quorums',
  'change-to',
  'zones',
  'link-delay',
  'image',
  'start-date',
  'races',
  'processors',
  'timing',
  'rate',
  'concurrency',
  'pipeline',
  'op-timeout',
  'resend',
  'values',
  'value-size',
  'keys',
  'omit',
  'consistency',
  'nemesis-interval',
  'time-limit',
];

const timeUpTo = (maxMs: number): is.Schema<number> =>
  is.scalar((given) => Math.round(durationMs(keyName, given, { minMs: 0, maxMs })), {
    type: 'string',
    pattern: '^([0-9.]+ *[A-Za-z]+ *)+$',
  });
export const longestStepMs = 3_600_000;
const time = timeUpTo(longestStepMs);
const count = is.wholeNumber(1, 100_000);
const amount = is.wholeNumber(0, 2 ** 50);

const stepShape = {
  fault: is.required(
    is.text,
    'One entry of `--nemesis`, such as `kill@leader`, or `none`. `quiet:writes`, `quiet:all` and `quiet:agree` stop the clients.',
  ),
  at: is.optional(is.list(is.text, 1), 'The place at which it is injected, and others for builds that lack the first.'),
  nth: is.optional(count, 'It is injected at the nth such call.'),
  delay: is.optional(time, 'How long the call or each message waits.'),
  offset: is.optional(timeUpTo(24 * 86_400_000), 'How far the clock jumps.'),
  clocks: is.optional(
    is.list(is.text, 1),
    'How wrong the clock of each node of the target is, such as `-240ms`, `-200ms/+3s every 80ms` or `x1.04`.',
  ),
  other: is.optional(is.text, 'The `{other}` node of an action.'),
  aim: is.optional(
    is.word('leader', 'that', 'same'),
    'The node at which the step is aimed (default: as its target implies).',
  ),
  afterHeal: is.optional(is.flag, 'It begins when all earlier faults have ended.'),
  wait: is.optional(time, 'The pause before the step.'),
  spread: is.optional(time, 'A further pause of at most this length, which is drawn anew in each round.'),
  when: is.optional(is.text, 'The event that it waits for, as in `--when`.'),
  by: is.optional(is.text, 'The node on which the event has to happen: a role, `same`, `other1` and so on.'),
  times: is.optional(count, 'How often the event has to happen (default: 1).'),
  within: is.optional(time, 'The longest wait for the event (default: 6 intervals).'),
  after: is.optional(time, 'The time from the event to the fault.'),
  strikeWithin: is.optional(time, 'The longest wait for the call or the place (default: 4 intervals).'),
  background: is.optional(is.flag, 'The next steps begin while it waits for its call or place.'),
  firstStart: is.optional(is.flag, 'It is injected at its place during the very first start of the nodes.'),
  writes: is.optional(count, 'Clients send this many writes with the fault.'),
  writesBefore: is.optional(time, 'They send them this long before it.'),
  for: is.optional(time, 'How long the fault lasts at most (default: 1 interval).'),
  untilStep: is.optional(count, 'It ends when the step with this number has begun.'),
  untilWrites: is.optional(count, 'It ends when the other nodes have acknowledged this many writes.'),
  outlastsNext: is.optional(is.flag, 'Those writes count only after the next fault has ended.'),
  optional: is.optional(is.flag, 'A run passes although the step took no effect.'),
};

export const stepKeys: readonly string[] = Object.keys(stepShape);

const rate = is.scalar(
  (given): Rate => {
    const [, failed = 0, runs = 0] = /^(\d{1,4}) of (\d{1,4})(?: runs?)?$/.exec(given)?.map(Number) ?? [];
    if (failed >= 1 && failed <= runs) return { failed, runs };
    throw new UsageError(`${keyName} takes a rate above zero, such as "7 of 8 runs", not "${given}".`);
  },
  { type: 'string', pattern: String.raw`^\d{1,4} of \d{1,4}( runs?)?$` },
);

const options = Object.fromEntries(optionNames.map((name) => [name, is.optional(is.text, `As \`--${name}\`.`)]));

/** `npm run docs:generate` makes schemas/test.json from it. */
export const testFileSchema: is.Schema<TestFile> = is.fields({
  system: is.required(is.text, 'The definition, relative to this file, or the name of a bundled system.'),
  antithesis: is.optional(
    is.fields({
      services: is.required(is.text, 'As `--services`.'),
      allow: is.optional(is.list(is.text), 'As `--allow`.'),
    }),
    '`system` is the Compose file of an Antithesis set-up, with these options.',
  ),
  environment: is.optional(
    is.word(...fileEnvironments),
    'Where the nodes run, as in `--environment` (default: `sim`).',
  ),
  set: is.optional(is.byName(is.text, '"mode: fast"'), 'Settings of the definition, as in `--set`.'),
  workload: is.optional(is.text, 'As `--workload` (default: `register`).'),
  options: is.optional(is.fields(options), 'Options of `run`, without their dashes.'),
  registers: is.optional(
    is.fields({
      atOnce: is.required(is.wholeNumber(1, 1000), 'The number of keys that are in use at a time.'),
      operations: is.required(count, 'The number of operations after which a fresh key replaces one.'),
    }),
    'The keys of the workload `register` (default: as in `run`).',
  ),
  realPower: is.optional(is.flag, 'Power failures tear and reorder no writes, as on real nodes.'),
  costLimit: is.optional(
    is.fields({
      cost: is.required(
        is.word('dials', 'packets', 'failedCalls', 'bytesWritten', 'memory', 'openFiles'),
        'What is counted.',
      ),
      most: is.required(amount, 'The most in a second. For memory and files, the growth with each fault.'),
      seconds: is.optional(is.wholeNumber(1, 60), 'How long a count has to last (default: 1).'),
      role: is.optional(is.text, 'The role that is limited.'),
      baseline: is.optional(amount, 'The cost of the baseline.'),
    }),
    'A run fails if its faults cost more.',
  ),
  windows: is.optional(is.flag, 'Each step has an interval of its own, as in a run without `--when`.'),
  whole: is.optional(
    is.flag,
    'The steps are those of a whole run. A pass needs one step of each kind of fault to take effect, and not all.',
  ),
  steps: is.optional(
    is.items(is.either(is.text, is.fields(stepShape))),
    'The faults in their order, such as `[kill@leader]`.',
  ),
  leader: is.optional(is.text, 'The node of `scene` that leads at its beginning (default: the first).'),
  changed: is.optional(is.text, 'The nodes of `scene` that run with the quorums of the option `change-to`.'),
  scene: is.optional(
    is.items(sceneStepSchema, 1),
    'In place of `steps`: a few operations, and the way of their messages.',
  ),
  rounds: is.optional(
    is.wholeNumber(1, 100),
    'How often each run performs the steps (default: 8), or plays the message schedule (default: 24).',
  ),
  failure: is.optional(
    is.list(is.text, 1),
    'The kinds of violation that the bug caused. Any other fails the test too.',
  ),
  failed: is.optional(rate, 'How often the bug showed, such as `7 of 8 runs`. It decides the number of runs.'),
  builds: is.optional(
    is.byName(is.text, '"3fa1c2d4e5f6: 2 of 5 runs"'),
    'How often the stored run has failed again on real nodes, by the digest of each build. `replay` and `retest` add to it.',
  ),
  reached: is.optional(
    is.fields({
      operations: is.optional(
        is.byName(is.wholeNumber(0, 1_000_000_000), '"write: 20"'),
        'How many operations of each name succeeded. A pass needs half as many.',
      ),
      code: is.optional(
        is.items(is.list(is.text, 1)),
        'Pieces of code, such as `[function=compact, rename of data/log]`. A pass has to reach one place of each.',
      ),
    }),
    'What every failing run has reached.',
  ),
  checks: is.optional(is.list(is.text), 'The checks that a pass has to make, such as `terms` or `assertion MESSAGE`.'),
  $schema: is.schemaKey,
});
