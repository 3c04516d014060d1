import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { retestCommands } from '#harness/nightly';
import { prepareRun, type RunPlan } from '#harness/plan';
import { type OpenTestFile, openTestFile } from '#harness/search';
import { type Draft, testFileText, withoutEmptySteps, writtenSteps } from '#harness/search/testing';
import { faultOnLeader, grudgeLinks, leaderNodes } from '#nemesis';
import { longCrash, longExplained, longFunction, toldCrash } from '../harness/report/testing/long-failure.ts';
import { loadSystem } from './load-system.ts';

const folder = suiteFolder('ballotproof-test-files-');
const definition = join(folder, 'kv.yaml');
writeFileSync(
  definition,
  `process: exec ./kv {port} {data} {nodes}
nodes: 5
needs: majority
leader: GET /status -> role == leader
register: { read: "GET /{key}", write: "PUT /{key} {value}" }
actions: { compact: POST /compact, transfer: "POST /transfer/{other}" }
`,
);
writeFileSync(
  join(folder, 'shop.yml'),
  `roles:
  api: { count: 2, clients: true, process: "api {port} {db}" }
  db: { count: 3, process: "db {port} {data}", leader: GET /status -> role == leader }
  lock: { count: 2, process: "lock {port} {data}", leader: GET /status -> role == leader }
  worker: { process: "worker {db}", faults: [kill] }
register: { read: "GET /{key}", write: "PUT /{key} {value}" }
`,
);
const opened = (text: string): Promise<OpenTestFile> =>
  openTestFile(join(folder, 't.yaml'), { load: (source) => loadSystem(source), text });

/** Everything about the faults that a file has to keep. */
function essence({ schedule, nodes, roles }: RunPlan, count: number): unknown {
  return schedule.steps
    .slice(0, count)
    .map(({ plan, aim, cue, atMs, healAfterMs, burst, hitWithinMs, untilWrites }, index) => ({
      atMs,
      healAfterMs,
      burst,
      hitWithinMs,
      untilWrites,
      cue: index > schedule.steps.findIndex(({ isOpening }) => isOpening) && cue,
      aim: plan.on === 'leader' ? 'leader' : aim,
      faults: (plan.on === 'overlap' ? plan.parts : [plan]).map((part) => {
        if (part.on === 'quorums') return part.choice.variant;
        const fault =
          part.on === 'leader'
            ? faultOnLeader(part, nodes, leaderNodes({ nodes, roles }, part.role)[0] ?? '')
            : part.fault;
        const links =
          'grudge' in fault ? fault.grudge : 'links' in fault && schedule.kind === 'dense' ? fault.links : {};
        return [
          fault.kind,
          'variant' in fault && !('grudge' in fault) && fault.variant,
          new Set(
            grudgeLinks(links)
              .map(({ from, to }) => `${from}>${to}`)
              .toSorted(),
          ),
          new Set('nodes' in fault ? fault.nodes : Object.keys('skews' in fault ? fault.skews : {})),
          'rules' in fault && [fault.rules[0], fault.ending],
          'other' in fault && fault.other,
        ];
      }),
    }));
}

const nemesis =
  'partition,kill,pause,power,crash,crash+power,error,delay,delay+kill,stall,link,connection,clock,transfer';

test.each([
  { nemesis, when: 'any', timeLimit: '100' },
  { nemesis, when: 'any', episodes: 'first-start:2,chase@power-after+eio@sync|data/wal|save|main', timeLimit: '5' },
  { nemesis, when: 'any', episodes: 'idle,idle-rival,idle-restart,idle-action', timeLimit: '20' },
  { nemesis: 'crash,error:sync,pause', when: 'function=save,log-line=saved: 1', timeLimit: '10' },
  { nemesis: `${nemesis},restart,disk,kill@n1+crash@n2`, timeLimit: '600' },
])('the written steps of $nemesis, $when give the same faults again', async (options) => {
  const plan = prepareRun<object, object>(
    'register',
    { ...options, environment: 'sim', seed: '3' },
    await loadSystem(definition),
  );
  const { length } = plan.schedule.steps;
  const file = {
    system: 'kv.yaml',
    windows: plan.schedule.kind !== 'dense',
    steps: writtenSteps(plan, length),
    rounds: 1,
  };
  const again = (await opened(testFileText(file))).plan(9).plan;
  expect(essence(again, length)).toEqual(essence(plan, length));
});

test('targets follow the leader, node1 changes with the round, and a name stays', async () => {
  const file = await opened('system: kv.yaml\nrounds: 2\nsteps: [kill@follower2, pause@node1, power@n3]');
  const on = (node: string) => ({ plan: { fault: { nodes: [node] } } });
  const first = { ...on('n3'), aim: 'leader', isOpening: true, cue: { on: 'write' } };
  expect(file.plan(1).plan.schedule.steps).toMatchObject([first, on('n1'), on('n3'), first, on('n2'), on('n3')]);
});

test('a step takes over the aim of an empty step before it', () => {
  const steps = [
    { fault: 'none', aim: 'leader' },
    { fault: 'kill@other1', untilStep: 3 },
    { fault: 'none' },
    { fault: 'pause@same' },
  ] as const;
  expect(withoutEmptySteps(steps)).toEqual([{ fault: 'kill@follower1', untilStep: 2 }, { fault: 'pause@same' }]);
});

test.each([
  ['kill: n2', 'a fault is no key; write "- kill@n2"'],
  ['compact: leader', 'write "- compact@leader"'],
  ['delay: n2', 'write "- delay@n2"'],
  ['{ pause: [n1, n2], for: 1s }', 'write "- fault: pause@n1 n2"'],
  ['kill@n2: { for: 1s }', 'write "- fault: kill@n2"'],
  ['fualt: kill', 'did you mean "fault"'],
  ['delay: 1s', '"fault" is missing'],
  ['kill @n2', 'write "kill@n2"'],
  ['{ fault: crash all, at: function=save }', 'write "crash@all"'],
  ['kil', 'did you mean "kill"'],
  ['kill@follower5', 'none of the nodes'],
  ['kill@that', 'add "when"'],
  ['kill@leader n2', 'mixes targets'],
  ['kill,pause', 'remove the comma'],
  ['quiet@leader', 'write quiet:writes, quiet:all or quiet:agree'],
  ['quiet:agree', 'Add "agreeSeconds"'],
  ['{ fault: quiet:all, writes: 2 }', 'does not apply'],
  ['restart', 'windows: true'],
  ['{ fault: kill, nth: 2 }', 'does not apply'],
  ['{ fault: kill, after: 1s }', 'needs "when"'],
  ['{ fault: kill, when: any }', 'one event'],
  ['{ fault: kill, untilStep: 1 }', 'a later step'],
  ['{ fault: kill, fro: 1s }', 'unknown key'],
  ['{ fault: crash, at: save }', 'not a failpoint'],
  ['{ fault: eio, at: function=save }', 'cannot happen'],
])('the step %s is refused with its line', async (step, why) => {
  await expect(opened(`system: kv.yaml\nsteps:\n  - pause\n  - ${step}`)).rejects.toThrow(
    new RegExp(`t.yaml:4.*${why}`),
  );
});

test.each([
  ['steps: [{ fault: crash, at: function=save }]', /t.yaml:3.*"at" works only in the simulator, and not as processes/],
  ['steps: [{ fault: kill, when: sync }]', /t.yaml:3.*the event "sync" works only in the simulator/],
  ['steps: []\noptions: { races: all }', /t.yaml:4.*"races" works only in the simulator/],
  ['steps: [stall:code]', /t.yaml:3.*Use --environment sim/],
])('on real nodes, %s is refused', async (keys, why) => {
  await expect(opened(`system: kv.yaml\nenvironment: process\n${keys}`)).rejects.toThrow(why);
});

test('a simulated file runs on real nodes without what only the simulator has', async () => {
  const keys = 'options: { processors: 4 }, reached: { operations: { read: 4 }, code: [function=save] }';
  const text = `{ system: kv.yaml, steps: [kill], ${keys} }`;
  const on = (environment: string) =>
    openTestFile(join(folder, 't.yaml'), { load: (source) => loadSystem(source), text, environment });
  const file = await on('process');
  expect([file.reached, file.unseenCode]).toEqual([{ operations: { read: 4 } }, [['function=save']]]);
  expect(file.plan(1).plan).toMatchObject({ environment: 'process' });
  expect(file.plan(1).plan).not.toHaveProperty('processors');
  await expect(on('kubernetes')).rejects.toThrow('--environment');
});

test('a window begins after its wait, and the run is that much longer', async () => {
  const { plan } = (
    await opened('{ system: kv.yaml, windows: true, rounds: 1, steps: [kill, { fault: pause, wait: 7s }] }')
  ).plan(1);
  expect([plan.schedule.steps.map(({ atMs }) => atMs), plan.timeLimitMs]).toEqual([[0, 17_000], 27_000]);
});

test('a pattern gives one command for each file, and has to match one', () => {
  expect(retestCommands(`${folder}/*.yaml b.yaml --seeds 2`)).toEqual([
    `retest ${definition} --seeds 2`,
    'retest b.yaml --seeds 2',
  ]);
  expect(() => retestCommands(`${folder}/*.json`)).toThrow('no file matches');
});

async function shopPlan(options: object): Promise<RunPlan> {
  const system = await loadSystem(join(folder, 'shop.yml'));
  return prepareRun<object, object>('register', { ...options, environment: 'sim', seed: '3' }, system);
}

test.each([
  { nemesis: 'partition,kill,pause,power,crash,link,connection,stop@lock:leader', when: 'any', timeLimit: '100' },
  { nemesis: 'crash', when: 'function=save', timeLimit: '100' },
  { nemesis: 'partition,kill,power,partition@api>db,pause@lock:leader', timeLimit: '400' },
])('with roles, the written steps of $nemesis give the same faults again', async (options) => {
  const plan = await shopPlan(options);
  const { length } = plan.schedule.steps;
  const file = {
    system: 'shop.yml',
    windows: plan.schedule.kind !== 'dense',
    steps: writtenSteps(plan, length),
    rounds: 1,
  };
  const again = (await opened(testFileText(file))).plan(9).plan;
  const faults = (of: RunPlan) => (essence(of, length) as { faults: unknown }[]).map((step) => step.faults);
  expect(faults(again)).toEqual(faults(plan));
});

test.each(['kill@worker', 'kill@api', 'kill@api2', 'pause@db:all', 'partition@api>db', 'kill@lock:leader'])(
  '%s is written as it was given',
  async (nemesis) => {
    expect(writtenSteps(await shopPlan({ nemesis }), 1)).toMatchObject([{ fault: nemesis }]);
  },
);

test('a role is another of its nodes in each round, and "by" limits an event to a role', async () => {
  const steps = '[kill@api, { fault: power@that, when: sync, by: lock }, pause@other1]';
  const { schedule } = (await opened(`{ system: shop.yml, rounds: 2, steps: ${steps} }`)).plan(1).plan;
  const on = (node: string) => ({ plan: { fault: { nodes: [node] } } });
  expect(schedule.steps.slice(0, 4)).toMatchObject([
    on('api1'),
    { ...on('lock1'), standIn: 'lock1', cue: { among: ['lock1', 'lock2'] } },
    { ...on('lock2'), standIn: 'lock1' },
    on('api2'),
  ]);
});

test.each([
  ['pause@api worker', '"faults" of the role worker does not list pause'],
  ['power@api', 'the role api keeps no data'],
  ['kill@wroker', 'did you mean "worker"?'],
  ['{ fault: kill@that, when: sync, by: dbs }', 'did you mean "db"?'],
])('with roles, %s is refused', async (step, reason) => {
  await expect(opened(`{ system: shop.yml, steps: [${step}] }`)).rejects.toThrow(reason);
});

test.each([
  ['{ fault: "partition@api>db", for: 60s }', 100],
  ['{ fault: "partition@api>db", for: 60s, when: write }', 0],
  ['{ fault: "partition@api>db", for: 5s }', 0],
])('the first step %s begins %d ms after a write', async (step, afterMs) => {
  const { schedule } = (await opened(`{ system: shop.yml, steps: [${step}] }`)).plan(1).plan;
  expect(schedule.steps[0]?.cue).toMatchObject({ on: 'write', afterMs });
});

/** The text with its comments, after a check that they change no step. */
async function explainedText(draft: Draft, sentence: string = longCrash): Promise<string> {
  const plain = await opened(testFileText(draft));
  const text = testFileText(draft, { ...toldCrash, sentence, explained: longExplained, plan: plain.plan(0).plan });
  expect(await opened(text)).toMatchObject({ steps: draft.steps, failure: draft.failure ?? [] });
  return text;
}

test('a written file explains its failure, its own steps, its targets and its places in short lines', async () => {
  const at = [`write of data/journal in ${longFunction} < ${longFunction}_all < main`];
  const text = await explainedText({
    system: 'kv.yaml',
    steps: [
      { fault: 'partition:isolate@node2' },
      { fault: 'power@node2' },
      { fault: 'pause@leader' },
      { fault: 'none' },
      { fault: 'crash-before@other1', at },
    ],
    rounds: 3,
    failure: [`crash ${longCrash}`],
  });
  expect(text.split('\n').filter(({ length }) => length > 120)).toEqual([]);
  expect(text.replaceAll(/^(?:system|options|failure| +[^ #-]).*\n/gm, '')).toMatchInlineSnapshot(`
    "# n1 crashed with SIGABRT within 1 s after a restart: record has only 32 bytes
    #
    # Steps:
    #   1. Cut a node off from the rest.
    #   2. Cut the power of the same node. Start it again later.
    #   3. Pause the leader.
    #   4. Only wait.
    #   5. Kill a follower just before the write of data/journal in
    #      WriteAheadJournalWithRecovery::append_and_synchronize. Then start it again.
    #   Each run repeats this 3 times.
    # Code:
    #   WriteAheadJournalWithRecovery::handle_incomplete_record_at_the_end (store.cc:57)
    #   called by WriteAheadJournalWithRecovery::replay_committed_records_into
    # Trigger of the run that was found:
    #   a kill of n1 just before the write of data/journal in
    #   WriteAheadJournalWithRecovery::append_and_synchronize (store.cc:50)
    #
    # Run this file with "npx ballotproof retest FILE". It fails until the bug is fixed.

    steps:
      # "node2" is any one node, and the next one in each round.
      - fault: partition:isolate@node2
      # "node2" is the same node as in step 1.
      - fault: power@node2
      - fault: pause@leader
      - fault: none
      # "other1" is a node other than the leader of step 3.
      # It is injected at the write of data/journal in
      # WriteAheadJournalWithRecovery::append_and_synchronize. Each "<" leads to a caller.
      - fault: crash-before@other1
    rounds: 3

    # The rest is what the failing runs have shown. "retest" uses it to judge a fix.
    "
  `);
});

test('the comments tell one node of a role from all of them', async () => {
  const steps = [
    { fault: 'partition@api>db' },
    { fault: 'kill@api' },
    { fault: 'pause@api' },
    { fault: 'kill@worker' },
  ];
  expect((await explainedText({ system: 'shop.yml', steps })).match(/(?<=^ +# ).*/gm)).toEqual([
    '"api" is one node of that role, and the next one in each round.',
    '"api" is the same node as in step 2.',
  ]);
});

test('no line of a failure can end the header', async () => {
  const text = await explainedText({ system: 'kv.yaml', steps: [] }, 'a\nrounds: 1\rb\u2028c\u001b');
  expect(text.split('\n')[0]).toBe(String.raw`# a rounds: 1\u000db\u2028c\u001b`);
});
