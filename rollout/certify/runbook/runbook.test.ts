import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { markup, screenSize } from '#foundation';
import {
  majorityOf,
  nodeNames,
  parseQuorumSystem,
  parseZoneList,
  parseZooCfg,
  type QuorumSystem,
  type ZooCfg,
} from '#quorums';
import { type Change, changeFiles, changeObjection, changeOf, changeOverText, stepLines } from '../change-over.ts';
import { sizes } from '../testing/sizes.ts';
import { runbookSection } from './runbook-section.ts';

const rolling = { method: 'rolling-restart', isTodayAssumed: false, model: { catchesUp: true } } as const;
const servers = (...ids: readonly number[]): string =>
  ids.map((id) => `server.${id}=zk${id}:2888:3888;2181\n`).join('');
const read = (text: string): ZooCfg => parseZooCfg(text, () => '');
const live = 'reconfigEnabled=true\n';

function zooKeeperChange(...texts: readonly [today: string, candidate: string]): Change {
  const [today, candidate] = [read(texts[0]), read(texts[1])];
  const words = { kind: 'zoo.cfg', today, candidate } as const;
  return changeOf(today.system, candidate.system, {
    ...rolling,
    model: { rounds: 'elected', settable: 'weights', catchesUp: true },
    words,
  });
}

/** What a shell passes on to the scripts, which only print it, and the requests to change ZooKeeper. `reported`: its `config`. */
function pasted(commands: readonly string[] = [], reported = ''): readonly string[] {
  const script = [
    'exec 3>&1; say() { echo "$*" >&3; }; rewrite() { say keys; }',
    `zkCli.sh() { [ $# = 3 ] && echo "$REPORTED" && return; tail -n 1 >&3; echo "\${ANSWER:-Committed new configuration}"; }`,
    '{',
    ...commands,
    '} >/dev/null || say stopped',
  ].join('\n');
  const env = {
    PATH: '/usr/bin:/bin',
    ...Object.fromEntries(['START', 'RESTART', 'STOP', 'LEARN', 'PROMOTE'].map((name) => [name, 'say'])),
    ...Object.fromEntries(['CHECK', 'CHECK_KEYS', 'ZK_SERVERS', 'ZK_LOGIN'].map((name) => [name, 'true'])),
    REWRITE: 'rewrite',
    REPORTED: reported,
    HOST_4: 'a $b',
    CLIENT_PORT: '2999',
  };
  return spawnSync('bash', ['--norc', '-c', script], { env, encoding: 'utf8' }).stdout.trimEnd().split('\n');
}

describe('a rolling restart', () => {
  test('has commands, the crashes during a restart, and a way back', () => {
    const change = changeOf(sizes('3/2/2'), sizes('4/3/3'), rolling);
    const [step] = change.steps;
    expect([pasted(step?.commands), pasted(step?.back.commands)]).toEqual([
      ['n4 4/3/3', 'n1 4/3/3', 'n2 4/3/3', 'n3 4/3/3'],
      ['n1 3/2/2', 'n2 3/2/2', 'n3 3/2/2', 'n4'],
    ]);
    expect(stepLines(change).join(' ').replaceAll(/[ #]+/g, ' ')).toContain(
      'Writes survive no crash during a restart, and 1 crash afterwards. Four members survive no more crashes than three.',
    );
  });

  test.each([
    ['the same quorums', '5/3/3', rolling],
    ['assumed quorums', '5/4/3', { ...rolling, isTodayAssumed: true }],
    ['the built-in node', '5/4/3', { ...rolling, method: 'log' }],
  ] as const)('is not advised for %s', (_, candidate, how) => {
    expect(stepLines(changeOf(sizes('5/3/3'), sizes(candidate), how))).toEqual([]);
  });

  test('of ZooKeeper names the lines of a zoo.cfg, and has a file for each step and for the way back', () => {
    const five = servers(1, 2, 3, 4, 5);
    const change = zooKeeperChange(five, `${five}group.1=1:2:3:4:5\nweight.1=2\nweight.5=0`);
    expect(changeObjection(change)?.reason).toMatch(
      /n1 and n2 \(new\) share no node .* pass through weights 1,1,1,1,0 /,
    );
    expect(change.steps.map(({ action, back }) => [action, back.action])).toEqual([
      ['set group.1=1:2:3:4:5 and weight.5=0 on all servers', 'roll out today.cfg'],
      ['set weight.1=2 on all servers', 'roll out step-1.cfg'],
    ]);
    const files = changeFiles(change);
    expect(files.map(({ name }) => name)).toEqual(['pass-through.json', 'step-1.cfg', 'step-2.cfg', 'today.cfg']);
    expect(read(files[1]?.content ?? '').system).toEqual(parseQuorumSystem(JSON.parse(files[0]?.content ?? '')));
  });

  test('starts from the lines that the file really has, and keeps its addresses', () => {
    const today = `${servers(1, 2, 3)}server.7=zk7:2888:3888:observer;2181\ngroup.4=1:2:3\nweight.2=1`;
    expect(zooKeeperChange(today, servers(1, 2, 3, 7, 8)).steps.map(({ action }) => action)).toEqual([
      'set server.7=zk7:2888:3888;2181, and remove group.4 and weight.2 on all servers',
      'start n8 with the new lines, and then set server.8=zk8:2888:3888;2181 on all servers',
    ]);
  });

  test.each([
    ['0.0.0.0', 'zk1', '$HOST_1', true],
    ['[::]', 'zk1', '$HOST_1', true],
    ['0.0.0.0', 'zk2', 'zk1', false],
  ])('gives no server the address %s of another one', (wildcard, ofNewFile, host, isNoted) => {
    const change = zooKeeperChange(
      servers(1, 2, 3).replace('zk1', wildcard),
      servers(1, 2, 3, 4, 5).replace(ofNewFile, wildcard),
    );
    for (const { content } of changeFiles(change).filter(({ name }) => name.endsWith('.cfg')))
      expect(content).toContain(`server.1=${host}:2888:3888;2181\nserver.2=zk2:`);
    expect(stepLines(change).join(' ').includes('Replace $HOST_1')).toBe(isNoted);
  });
});

describe('nodes that may not catch up by themselves', () => {
  const unstated = { ...rolling, model: {} };
  const weights = (...all: readonly number[]): QuorumSystem =>
    parseQuorumSystem({ system: 'weighted', weights: all, phase1: 3, classic: 3 });

  test.each<[string, QuorumSystem, QuorumSystem]>([
    ['growing', sizes('3/2/2'), sizes('5/3/3')],
    ['shrinking', sizes('5/3/3'), sizes('3/2/2')],
    ['replacing', sizes('3/2/2'), majorityOf(['n1', 'n2', 'n4'])],
    ['other sizes', sizes('5/3/3'), sizes('5/4/3')],
    ['other weights', weights(2, 1, 1, 1), weights(1, 1, 1, 2)],
    ['a grid', sizes('6/4/4'), { kind: 'grid', rows: 2, columns: 3, fastColumns: null }],
  ])('rewrite every key at the end of each step for %s, and of its way back', (_, today, candidate) => {
    const change = changeOf(today, candidate, unstated);
    const instructions = change.steps.flatMap((step) => [step, step.back]);
    expect(
      new Set(instructions.map(({ action, commands }) => `${action.slice(-29)}: ${pasted(commands).at(-1)}`)),
    ).toEqual(new Set(['read or write every key again: keys']));
    const [screen, page] = [stepLines(change).join(' '), markup`${runbookSection(change)}`.text];
    for (const text of [screen, page]) expect(text).toMatch(/before\s+step 1 too.*always\s+writes the value back/);
    expect(changeOverText(change)).toContain('every key has to be read or written again');
  });

  test('rewrite after the steps of a procedure that change the quorums', () => {
    const { steps } = changeOf(sizes('3/2/2'), sizes('4/3/3'), { ...unstated, method: 'learners' });
    expect(steps.map(({ commands }) => pasted(commands))).toEqual([['n4'], ['n4', 'keys']]);
  });

  test('copy every key if all of them have to stop', () => {
    const change = changeOf(sizes('5/3/3/5'), sizes('5/3/3/4'), { ...rolling, model: { picks: 'threshold' } });
    expect(changeObjection(change)?.reason).toMatch(/copy the newest value of every key .* Then stop all nodes/);
  });
});

test('no step has quorums that the nodes cannot be given', () => {
  const whyNotGiven = (quorums: QuorumSystem): string | null => (quorums.kind === 'explicit' ? 'only grids' : null);
  const grid = { kind: 'grid', rows: 2, columns: 3, fastColumns: null } as const;
  expect(changeOf(sizes('6/4/4'), grid, { ...rolling, whyNotGiven })).toMatchObject({ steps: [], passThrough: null });
});

test('the page folds nothing, so a print has the way back and the files', () => {
  const change = zooKeeperChange(servers(1, 2, 3), servers(1, 2, 3, 4, 5));
  const page = markup`${runbookSection(change)}`.text;
  const wanted = [
    ...change.steps.flatMap((step) => [step, step.back]).map(({ commands }) => commands.join('\n')),
    ...changeFiles(change).map(({ content }) => content),
  ];
  expect(wanted.filter((text) => !page.includes(markup`${text}`.text))).toEqual([]);
  expect(page).not.toContain('<details');
  expect(page).toMatch(/go back from step 2.*go back from step 1/s);
});

test('a step names the zones whose loss stops writes after it, but not today', () => {
  const zones = parseZoneList('a=n1,n2;b=n3,n4;c=n5', nodeNames(sizes('5/3/3')));
  const change = changeOf(sizes('5/3/3'), majorityOf(['n1', 'n3', 'n5']), { ...rolling, method: 'learners', zones });
  expect(change.steps.map(({ lostZones }) => lostZones)).toEqual([['a'], []]);
  expect(stepLines(change).join(' ')).toContain('After this step, the loss of a stops writes.');
});

describe('reconfig', () => {
  const three = live + servers(1, 2, 3);
  const observer = 'server.4=zk4:2888:3888:observer;2181';
  const listed = (...ids: readonly number[]): string =>
    servers(...ids)
      .trimEnd()
      .replaceAll('\n', ',');
  const requests = (change: Change): readonly (readonly string[])[] =>
    change.steps
      .filter(({ action }) => action.startsWith('change'))
      .map(({ commands, back }) => [commands, back.commands].flatMap((block) => pasted(block).slice(0, 1)));

  test.each([
    [three, servers(1, 2, 3, 4, 5), `-add ${listed(4, 5)}`, '-remove 4,5'],
    [three, servers(1, 2, 4), `-add ${listed(4)} -remove 3`, `-add ${listed(3)} -remove 4`],
    [three + observer, servers(1, 2, 3, 4), `-add ${listed(4)}`, `-add ${observer}`],
    [
      three,
      `${three}group.1=1:2:3\nweight.1=2`,
      `-members ${listed(1, 2, 3)},group.1=1:2:3,weight.1=2`,
      `-members ${listed(1, 2, 3)}`,
    ],
    [
      `${three}group.1=1:2:3`,
      servers(1, 2, 3, 4),
      `-members ${listed(1, 2, 3, 4)}`,
      `-members ${listed(1, 2, 3)},group.1=1:2:3`,
    ],
    [three, `${three}server.4=0.0.0.0:1:2`, '-add server.4=a $b:1:2;2999', '-remove 4'],
    [three, `${three}server.4=$(id)'"\`id\`:1:2;3`, `-add server.4=$(id)'"\`id\`:1:2;3`, '-remove 4'],
    [three, servers(1, 2, 3, 4).replace('zk2', 'other'), `-add ${listed(4)}`, '-remove 4'],
  ])('is one request, and so is its way back, %#', (today, candidate, there, back) => {
    const change = zooKeeperChange(today, candidate);
    expect([changeObjection(change), changeFiles(change), requests(change)]).toEqual([
      null,
      [],
      [[`reconfig ${there}`, `reconfig ${back}`]],
    ]);
  });

  test.each([
    [three, servers(1, 2, 3, 4, 5), 'reconfig', 'Keep that on until the last step'],
    [servers(1, 2, 3), three + servers(4, 5), 'rolling-restart', 'leave reconfigEnabled off until the last step'],
    [live + servers(1), three, 'rolling-restart', 'does not allow "reconfig"'],
    [three, `${live}standaloneEnabled=false\n${servers(1)}`, 'reconfig', 'refuses a single voter'],
    [three, three.replace('zk2', 'other') + servers(4), 'reconfig', "keep today's address of server.2"],
  ])(
    "depends on today's file, and a note says what the new one changes about that, %#",
    (today, candidate, method, note) => {
      const change = zooKeeperChange(today, candidate);
      expect([change.method, change.notes.join(' ')]).toEqual([method, expect.stringContaining(note)]);
    },
  );

  const reported = (...ids: readonly number[]): string => servers(...ids).replaceAll(';', ':participant;');

  test.each([
    [`${reported(1, 2, 3)}group.1=3:1:2\nweight.1=2\nweight.2=1\nweight.3=1\nversion=1a`, false],
    [`${reported(1, 2, 3)}group.1=1:2:3\nweight.1=1`, true],
    [`${reported(1, 2, 3, 4)}group.1=1:2:3\nweight.1=2`, true],
    [`${reported(1, 2)}server.3=zk3:2888:3888:observer;2181\ngroup.1=1:2:3\nweight.1=2`, true],
    ['', true],
  ])('stops unless the servers report the new setting afterwards, %#', (config, isStopped) => {
    const [step] = zooKeeperChange(three, `${three}group.1=1:2:3\nweight.1=2`).steps;
    expect(pasted(step?.commands, config).includes('stopped')).toBe(isStopped);
  });

  test('stops no server that still votes, and none after a refusal', () => {
    const { steps } = zooKeeperChange(live + servers(1, 2, 3, 4, 5), three);
    const refused = ["ANSWER='Insufficient permission'", ...steps.flatMap(({ commands }) => commands)];
    expect(pasted(refused, reported(1, 2, 3))).toEqual(['reconfig -remove 4,5', 'stopped']);
    expect(pasted(steps.at(-1)?.commands, reported(1, 2, 3, 4, 5))).toEqual(['stopped']);
  });

  test('shows a host as text on the page', () => {
    const page = markup`${runbookSection(zooKeeperChange(three, `${three}server.4=<b>:1:2;3`))}`.text;
    expect([page.includes('<b>'), page.includes('&lt;b&gt;')]).toEqual([false, true]);
  });
});

describe('learners', () => {
  const etcd = { ...rolling, method: 'learners', words: { kind: 'etcdctl' } } as const;

  test('replace a member of etcd after its removal, and nothing speaks of a restart', () => {
    const change = changeOf(sizes('3/2/2'), majorityOf(['n1', 'n2', 'n-4']), etcd);
    const text = stepLines(change, { linesMax: 100 }).join('\n');
    expect([changeObjection(change), text.match(/member (?:add|remove|promote)\b/g)]).toEqual([
      null,
      ['member remove', 'member add', 'member promote'],
    ]);
    expect(text).toContain('etcdctl member add n-4 --learner --peer-urls="$PEER_URL_n_4"');
    expect(text).not.toMatch(/restart/i);
    expect(change.steps.map((step) => [step.crashesMeanwhile, step.crashesSurvived])).toEqual([
      [0, 0],
      [0, 0],
      [0, 1],
    ]);
  });

  test('come back without a vote first, when a removal is undone', () => {
    const [step] = changeOf(sizes('4/3/3'), sizes('3/2/2'), etcd).steps;
    expect(step?.back.commands.join().match(/(?<=exit voters != )\d/g)).toEqual(['3', '4']);
  });

  test('of another system are added by the scripts of its operator', () => {
    const { steps, variables } = changeOf(sizes('3/2/2'), sizes('4/3/3'), { ...rolling, method: 'learners' });
    expect(steps.map(({ commands }) => commands.join('\n'))).toEqual([
      expect.stringContaining('"$LEARN" n4 && "$CHECK" n4 n1,n2,n3\n'),
      expect.stringMatching(/"\$PROMOTE" n4 &&\s.* in n1 n2 n3 n4; do "\$CHECK" "\$node" n1,n2,n3,n4 /),
    ]);
    expect(variables.flatMap(({ names }) => names)).toEqual(['LEARN', 'PROMOTE', 'REMOVE', 'CHECK']);
  });

  test('lose their commands on a screen that is too small for them', () => {
    const change = changeOf(sizes('3/2/2'), sizes('7/4/4'), etcd);
    const [short, whole] = [stepLines(change), stepLines(change, { linesMax: 200 })].map((lines) => lines.join('\n'));
    expect([short?.includes('8. Promote n7'), short?.includes('etcdctl'), whole?.includes('add n7 --learner')]).toEqual(
      [true, false, true],
    );
    expect(stepLines(change).length).toBeLessThan(screenSize.lines / 2 + 2);
  });
});
