import { describe, expect, test } from 'vitest';
import { combinedVerdict } from './proofs.ts';
import { rowOf, ruleOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import { factsOfAGoodRun, goodWindow } from './testing/facts-of-a-good-run.ts';
import { findings, verdictTable } from './verdict-table.ts';

type Case = readonly [row: string, changes: Partial<RunFacts>, verdict: string, exitStatus: number, sentence: string];

const digest = (node: string, applied: number, value: string) => ({ node, applied, digest: value });

const action = (name: string, number: number, outcome: 'effective' | 'idle') =>
  goodWindow({
    number,
    kind: 'action',
    text: `${name} n1`,
    names: [name],
    actions: [name],
    outcome,
    evidence: 'no leader',
  });

const clocksThatLied = { greatestSkews: [], leaseReads: null };

const outage = { forMs: 20_400, attempts: 90, nodes: ['n3'], lastError: 'timeout' };
const noWrite = { withoutWrites: outage, silentNodes: [], isSimulated: false };
const withoutSends = (doubt: 'may-fail' | 'may-follow' | null) => ({
  ...noWrite,
  withoutWrites: null,
  lostKinds: [{ ...outage, name: 'send', f: 'send', doubt }],
});
const noSendText =
  'no send succeeded for 20 s after all faults had ended: 90 attempts failed through n3 (the last error: timeout)';
const silent = { withoutWrites: null, silentNodes: [outage], isSimulated: false };
const stop = { ...outage, nodes: ['n1', 'n2'], faults: ['kill n3'], doubt: null };
const stopped = { withoutWrites: null, silentNodes: [], isSimulated: true, stop };
const reliance = {
  what: 'reliance' as const,
  nodes: ['n1', 'n3'],
  reliedOn: ['n3'],
  without: ['n2'],
  by: 'partition' as const,
  sinceMs: 0,
  forMs: 180_000,
  lastMs: 90_000,
  attempts: 40,
  lastError: 'timeout',
  isCured: false,
  doubt: null,
};
const relianceText = 'n3 has not recovered: with n2 cut off, n1 and n3 took no write for 90 s';
const stopText =
  'n1, n2 took no write for 20 s during kill n3, although they were up, connected and enough for a write: 90 writes failed (the last error: timeout)';
const noWriteText =
  'the cluster took no write for 20 s after all faults had ended: 90 writes failed through n3 (the last error: timeout)';
const silentText =
  'n3 answered nothing for 20 s after all faults had ended: 90 requests failed (the last error: timeout)';
const noProof = 'Despite "promisesRecovery", this is no proof, because';

/** One case per row, and a second one where a row has two sentences. */
const messageLoop = { nodes: ['n1', 'n2'], packets: 90_000, fromMs: 1000, toMs: 3000, isCut: false };
const loopSentence =
  'n1, n2 kept passing messages to each other, far more than their clients asked for: 90000 packets within 2.0 s. The simulator then slowed their links, so that the run could end';

const restarted = { node: 'mail', count: 3, status: 'exited with status 1', logTail: 'Error: no queue\n' };

const mail = { role: 'mail', work: 'seen', failing: [], isSettled: true } as const;

const cases: readonly Case[] = [
  [
    'a node fails at each start after all faults',
    { restarts: [{ ...restarted, isLooping: true }], restartLoops: [{ node: 'mail', starts: 3, forMs: 30_000 }] },
    'invalid',
    1,
    'mail did not come back for 30 s after all faults had ended. It failed at each of 3 starts, and last exited with status 1: Error: no queue',
  ],
  [
    'every request was denied',
    { deniedWith: [401] },
    'unknown',
    2,
    'every response had the status 401, which does not show that the system works',
  ],
  [
    'a role that no operation needed',
    { testedRoles: [{ role: 'db', why: 'no operation needed it', isRequired: true }] },
    'unknown',
    2,
    'the role db was not tested, because no operation needed it',
  ],
  [
    'a node that keeps failing',
    { restarts: [{ ...restarted, isLooping: false }], roles: [{ ...mail, failing: ['mail'] }] },
    'unknown',
    2,
    'mail keeps failing without a fault. It was restarted 3 times, and last exited with status 1: Error: no queue',
  ],
  [
    'a role that stopped working',
    { roles: [{ ...mail, work: 'stopped' }] },
    'unknown',
    2,
    'the role mail worked before the faults, but not after them: it has no connection to another node',
  ],
  [
    'a role that was not seen at work',
    { roles: [{ ...mail, work: 'never' }] },
    'unknown',
    2,
    'the role mail never worked with another node, so it was not tested',
  ],
  [
    'a quiet role',
    { roles: [{ ...mail, work: 'quiet' }] },
    'valid',
    0,
    'the role mail never worked with another node, which may be right for a standby',
  ],
  [
    'restarts of a node',
    { restarts: [{ ...restarted, isLooping: false }] },
    'valid',
    0,
    'mail ended by itself and was restarted 3 times, as its role allows',
  ],
  [
    'a stop that was not clean, or not as in a container',
    {
      stopNotes: ['n2', 'n1'].map((node) => ({
        kind: 'killed',
        node,
        signal: 'SIGINT',
        graceMs: 2000,
        isContainer: false,
      })),
    },
    'valid',
    0,
    'n1, n2 ignored SIGINT, or needed more than 2 s to end, and were killed',
  ],
  [
    'a node that does not stay up',
    { restarts: [{ ...restarted, isLooping: true }] },
    'unknown',
    2,
    'mail did not stay up at the end of the run. It ended by itself and was restarted 3 times, and last exited with status 1: Error: no queue',
  ],
  [
    'exit without a fault',
    { disturbances: [{ rule: 'calmExit', subject: '', sentence: 'n1 ended' }] },
    'invalid',
    1,
    'n1 ended',
  ],
  [
    'error without a fault',
    { disturbances: [{ rule: 'calmError', subject: '', sentence: '2 failed' }] },
    'invalid',
    1,
    '2 failed',
  ],
  [
    "no service on the baseline's data",
    { hasFirstBuild: true, unreadyNode: 'n1' },
    'invalid',
    1,
    'n1 did not become ready',
  ],
  [
    "no service on the baseline's data",
    { hasFirstBuild: true, outages: noWrite, system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'invalid',
    1,
    noWriteText,
  ],
  ['endless messages', { messageLoop }, 'invalid', 1, loopSentence],
  [
    'endless messages, which may be no violation',
    { messageLoop, system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'unknown',
    2,
    `${loopSentence}. With "promisesRecovery: true" in the definition, this is a violation`,
  ],
  [
    'a dense run that proves too little',
    {
      waives: ['each-kind', 'traffic', 'progress'],
      dense: { reads: 9, writes: 0 },
      windows: [goodWindow(), goodWindow({ number: 2, text: 'kill', outcome: 'failed', evidence: 'no pid' })],
    },
    'unknown',
    2,
    'window 2 (kill) failed: no pid',
  ],
  [
    'only partitions that the nodes did not notice',
    { waives: ['each-kind', 'traffic', 'busy-links'], windows: [goodWindow({ outcome: 'idle' })] },
    'valid',
    0,
    'the nodes sent no message over a link while it was cut',
  ],
  [
    'a fault that met nothing of a set-up',
    {
      waives: ['operations', 'each-kind', 'traffic'],
      windows: [goodWindow(), goodWindow({ number: 2, text: 'pause', outcome: 'idle', evidence: 'gone' })],
    },
    'valid',
    0,
    'window 2 (pause) does not count: gone',
  ],
  [
    'a dense run that proves too little',
    { dense: { reads: 9, writes: 0 }, windows: Array.from({ length: 7 }, () => goodWindow()) },
    'unknown',
    2,
    'no write succeeded between the first fault and the last; raise --nemesis-interval',
  ],
  [
    'a dense run that proves too little',
    {
      dense: { reads: 9, writes: 9 },
      windows: [goodWindow(), ...[1, 2, 3].map(() => goodWindow({ outcome: 'not-effective' }))],
    },
    'unknown',
    2,
    'only 1 of 4 faults took effect',
  ],
  [
    'a dense run that proves too little',
    { declaredFaults: [], dense: { reads: 0, writes: 11 } },
    'unknown',
    2,
    'no read succeeded between the first fault and the last; raise --nemesis-interval',
  ],
  [
    'a dense run that proves too little',
    {
      declaredFaults: [],
      dense: { reads: 9, writes: 9 },
      windows: [1, 2, 3].flatMap(() => [
        goodWindow(),
        goodWindow({ kind: 'crash', outcome: 'idle', evidence: 'no call' }),
      ]),
    },
    'unknown',
    2,
    'crash had no effect in 3 tries (no call)',
  ],
  [
    'a function that never ran',
    { unreachedFunctions: [{ name: 'compact', needsCall: false }] },
    'unknown',
    2,
    'the function compact never ran while a fault waited for it. Add its cause: an action or a kill to --nemesis, a setting, or a higher --time-limit',
  ],
  [
    'an answer that never came',
    { missedAnswers: ['answer=api>db'] },
    'unknown',
    2,
    'the event "answer=api>db" never came while a fault waited for it. Check who asks whom, name fewer words, or raise --time-limit',
  ],
  [
    'no thread was held',
    { lacksHolds: true },
    'unknown',
    2,
    '--races delayed no thread: it needs a compiled or JVM program with several threads, and functions that run and are not inlined',
  ],
  [
    'an action that never succeeded',
    {
      declaredFaults: ['compact'],
      dense: { reads: 9, writes: 9 },
      windows: [goodWindow(), action('compact', 2, 'idle')],
    },
    'unknown',
    2,
    'the action compact never succeeded, so it was not tested (no leader)',
  ],
  [
    'an action that never succeeded',
    { declaredFaults: ['remove-member'] },
    'unknown',
    2,
    'the run ended before it tried remove-member; raise --time-limit',
  ],
  ['no write during faults', { outages: stopped }, 'invalid', 1, stopText],
  [
    'no write during faults, which may be no violation',
    { outages: { ...stopped, stop: { ...stop, doubt: 'members' } } },
    'unknown',
    2,
    `${stopText}. This is no proof, because a change of members may not have reached all of them`,
  ],
  [
    'no write during faults, which may be no violation',
    { outages: stopped, system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'unknown',
    2,
    `${stopText}. With "promisesRecovery: true" in the definition, this is a violation`,
  ],
  ['a node that the cluster cannot rely on', { failedReliances: [reliance] }, 'invalid', 1, relianceText],
  [
    'a node that the cluster cannot rely on, which may be no violation',
    { failedReliances: [reliance], system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'unknown',
    2,
    `${relianceText}. With "promisesRecovery: true" in the definition, this is a violation`,
  ],
  ['no write after all faults', { outages: noWrite }, 'invalid', 1, noWriteText],
  ['an operation fails after all faults', { outages: withoutSends(null) }, 'invalid', 1, noSendText],
  [
    'an operation fails after all faults, which may be no violation',
    { outages: withoutSends('may-fail') },
    'unknown',
    2,
    `${noSendText}. This is no proof, because a healthy cluster may give these responses too`,
  ],
  [
    'an operation fails after all faults, which may be no violation',
    { outages: withoutSends(null), system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'unknown',
    2,
    `${noSendText}. With "promisesRecovery: true" in the definition, this is a violation`,
  ],
  [
    'no write after all faults',
    { outages: { ...noWrite, isSimulated: true }, hostLoad: null },
    'invalid',
    1,
    noWriteText,
  ],
  [
    'silent node after all faults',
    { outages: silent, notHealed: ['n3 was not ready within 20000 ms'] },
    'invalid',
    1,
    silentText,
  ],
  [
    'a role is not ready after all faults',
    { unreadyNode: 'auth', unreadyMs: 20_100 },
    'invalid',
    1,
    'auth did not pass its check "ready" for 20 s after all faults had ended',
  ],
  [
    'a quiet role',
    { checksNoData: true, roles: [{ role: 'db', work: 'never', failing: [], isSettled: false }] },
    'valid',
    0,
    'the role db never worked with another node, so it was not tested',
  ],
  [
    'no write after all faults, which may be no violation',
    { outages: noWrite, hostLoad: 9 },
    'unknown',
    2,
    `${noWriteText}. ${noProof} this machine may have been overloaded`,
  ],
  [
    'no write after all faults, which may be no violation',
    { outages: noWrite, notHealed: ['a rule is left'], isFaultLeft: true },
    'unknown',
    2,
    `${noWriteText}. ${noProof} a fault may still have been in force`,
  ],
  [
    'silent node after all faults, which may be no violation',
    { outages: silent, system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
    'unknown',
    2,
    `${silentText}. With "promisesRecovery: true" in the definition, this is a violation`,
  ],
  [
    'state from before a fault was not read after it',
    { keptState: [{ workload: 'bank', windows: 1, unread: [1], carried: [{ window: 1, keys: 0 }] }] },
    'unknown',
    2,
    'nothing that the workload bank had written before window 1 (kill n2) was read afterwards, so a loss of data would not have been noticed',
  ],
  [
    'a checker objects',
    { verdicts: [{ checker: 'agreement', verdict: { kind: 'invalid', evidence: ['two values in instance 7'] } }] },
    'invalid',
    1,
    'agreement: two values in instance 7',
  ],
  [
    'alarm in a node',
    { alarms: [{ node: 'n2', message: 'two values may have been chosen in instance 7' }] },
    'invalid',
    1,
    'n2 raised an alarm: two values may have been chosen in instance 7',
  ],
  [
    'crash of a node',
    {
      isExitViolation: true,
      unexpectedExits: [
        {
          node: 'n3',
          exit: { code: 2 },
          status: 'exited with status 2',
          logTail: 'ready\npanic: lost entry\nclosing files\n',
        },
      ],
    },
    'invalid',
    1,
    'n3 ended by itself (exited with status 2); first error line: panic: lost entry',
  ],
  [
    'unexpected exit of a node',
    {
      isExitViolation: false,
      unexpectedExits: [
        { node: 'n3', exit: { code: 1 }, status: 'exited with status 1', logTail: 'the data is locked' },
      ],
    },
    'unknown',
    2,
    'n3 ended by itself (exited with status 1); last log line: the data is locked',
  ],
  [
    'partitions that stopped no traffic',
    {
      windows: [goodWindow(), goodWindow({ number: 2, kind: 'partition', text: 'partition isolate', outcome: 'idle' })],
    },
    'unknown',
    2,
    'window 2 (partition isolate) stopped no traffic of the nodes, so it does not count. The nodes may talk past the links that are cut: on processes they must use the addresses in {peers} or {nodes}, and in containers they must reach each other directly',
  ],
  [
    'damaged data',
    {
      windows: [
        goodWindow(),
        goodWindow({ number: 2, kind: 'disk', text: 'disk torn n1', outcome: 'idle', repairs: [], evidence: 'unread' }),
      ],
    },
    'valid',
    0,
    'window 2 (disk torn n1) does not count: unread',
  ],
  [
    'old data that no client noticed',
    { windows: [goodWindow({ text: 'quorum old-data' })] },
    'unknown',
    2,
    'nodes got old data, but the history shows no lost write',
  ],
  [
    'a fault that hit no system call',
    {
      faultKinds: ['crash'],
      windows: [
        goodWindow({ kind: 'crash' }),
        goodWindow({
          number: 2,
          kind: 'crash',
          text: 'crash n1',
          outcome: 'idle',
          hitsCalls: true,
          evidence: 'no rename',
        }),
      ],
    },
    'valid',
    0,
    'window 2 (crash n1) does not count: no rename',
  ],
  [
    'an action that never succeeded',
    {
      faultKinds: ['action'],
      declaredFaults: ['compact', 'snapshot'],
      windows: [action('compact', 1, 'effective'), action('snapshot', 2, 'idle')],
    },
    'unknown',
    2,
    'the action snapshot never succeeded, so it was not tested (no leader)',
  ],
  [
    'an action that was refused',
    { faultKinds: ['action'], windows: [action('compact', 1, 'effective'), action('compact', 2, 'idle')] },
    'valid',
    0,
    'window 2 (compact n1) does not count: no leader',
  ],
  [
    'a partition of links that the nodes do not use',
    {
      faultKinds: ['partition'],
      windows: [
        goodWindow({ kind: 'partition' }),
        goodWindow({ number: 2, kind: 'partition', text: 'partition bridge', outcome: 'idle' }),
      ],
    },
    'valid',
    0,
    'window 2 (partition bridge) cut only links that the nodes did not use, so it does not count',
  ],
  [
    'stall after the final heal',
    { final: { wanted: 30, ok: 0, waitedMs: 30_000 } },
    'invalid',
    1,
    'no final read succeeded within 30 s although everything was healed and every node answered',
  ],
  [
    'no success after the final heal',
    {
      final: { wanted: 30, ok: 0, waitedMs: 30_000 },
      system: { ...factsOfAGoodRun().system, promisesRecovery: false },
    },
    'unknown',
    2,
    'no final read succeeded within 30 s although everything was healed and every node answered',
  ],
  [
    'no success after the final heal',
    { final: { wanted: 30, ok: 0, waitedMs: 30_000 }, contradictions: ['window 2 was never healed'] },
    'unknown',
    2,
    'no final read succeeded within 30 s although everything was healed and every node answered',
  ],
  [
    'the record of the run is wrong',
    { contradictions: ['nodes got 3 commands that are missing from the history'] },
    'unknown',
    2,
    'the record of this run is wrong, so the run proves nothing about the system: nodes got 3 commands that are missing from the history',
  ],
  [
    'the files of the nodes differ from the record',
    { doubts: ['n2 has a state after instance 9 that does not match its log'] },
    'unknown',
    2,
    'n2 has a state after instance 9 that does not match its log',
  ],
  [
    'a checker could not decide',
    {
      verdicts: [
        {
          checker: 'linearizability',
          verdict: { kind: 'unknown', reasons: ['Key "r3" is undecided: the limit of 60 s was reached'] },
        },
      ],
    },
    'unknown',
    2,
    'linearizability: Key "r3" is undecided: the limit of 60 s was reached',
  ],
  [
    'a planted violation was not convicted',
    { selfTests: [{ violation: 'lost write', outcome: 'not-convicted', reason: 'the copy passed' }] },
    'unknown',
    2,
    'the checker did not pass its self-test with a planted lost write: the copy passed',
  ],
  [
    'a planted violation was not convicted',
    { selfTests: [{ violation: 'lost write', outcome: 'skipped', reason: 'no acknowledged write' }] },
    'unknown',
    2,
    'the checker did not pass its self-test with a planted lost write: no acknowledged write',
  ],
  [
    'unexpected exit of a node',
    { unexpectedExits: [{ node: 'n3', status: 'status 1', logTail: 'starting\nthe disk is full\n' }] },
    'unknown',
    2,
    'n3 ended by itself (status 1); last log line: the disk is full',
  ],
  [
    'no operation succeeded',
    { ops: { invoked: 0, ok: 0, fail: 0, info: 0 } },
    'unknown',
    2,
    'no operation was issued, so nothing was tested',
  ],
  [
    'no operation succeeded',
    { ops: { invoked: 9, ok: 0, fail: 4, info: 5 } },
    'unknown',
    2,
    'none of 9 operations succeeded, so nothing was tested',
  ],
  [
    'no fault took effect',
    { windows: [goodWindow({ outcome: 'no-target' })] },
    'unknown',
    2,
    'no fault took effect, so fault tolerance was not tested',
  ],
  [
    'fault kind never effective',
    { faultKinds: ['kill', 'pause'] },
    'unknown',
    2,
    'no window of pause was proved effective',
  ],
  [
    'fault without effect',
    { windows: [goodWindow(), goodWindow({ number: 2, outcome: 'not-effective', evidence: 'process 4711 runs' })] },
    'unknown',
    2,
    'window 2 (kill n2) was injected, but no effect was proved: process 4711 runs',
  ],
  [
    'not healed',
    { notHealed: ['n2 is still stopped'] },
    'unknown',
    2,
    'not everything was healed at the end: n2 is still stopped',
  ],
  [
    'window without success that the quorum sizes do not predict',
    { windows: [goodWindow(), goodWindow({ number: 2, during: { reads: 0, writes: 0 } })] },
    'unknown',
    2,
    'no operation succeeded during window 2 (kill n2), although enough nodes were alive and connected for N=3 L=2 R=2 F=3',
  ],
  [
    'window without success that the quorum sizes predict',
    { windows: [goodWindow({ prediction: 'cannot', during: { reads: 0, writes: 0 } })] },
    'valid',
    0,
    'no operation succeeded during window 1 (kill n2), which is expected: too few nodes were left for N=3 L=2 R=2 F=3',
  ],
  [
    'no reads and writes under a fault that leaves a quorum',
    { windows: [goodWindow({ during: { reads: 5, writes: 0 } })] },
    'unknown',
    2,
    'no window of kill that leaves a quorum saw both a read and a write succeed',
  ],
  [
    'no reads and writes after a heal',
    { windows: [goodWindow({ afterHeal: { reads: 0, writes: 7 } })] },
    'unknown',
    2,
    'no read and write succeeded after window 1 (kill n2) was healed',
  ],
  [
    'acknowledged appends that nobody read',
    { lists: { appends: 900, shown: 897, joined: 300 } },
    'unknown',
    2,
    '3 of 900 acknowledged appends were never read by another transaction, so their position was not verified',
  ],
  [
    'no transaction over several lists',
    { lists: { appends: 900, shown: 900, joined: 0 } },
    'unknown',
    2,
    'no transaction that succeeded touched several lists, so atomicity was not tested',
  ],
  [
    'ended at a sign of a violation',
    { endedEarlyMs: 2500 },
    'unknown',
    2,
    'the run ended early, at a sign of a violation after 2.5 s, so it shows no later one',
  ],
  [
    'cut short before the check of recovery',
    { skipsRecovery: true },
    'unknown',
    2,
    'the run was cut short before it had shown that the system recovers',
  ],
  ['final reads missing', { final: null }, 'unknown', 2, 'the run ended before the final reads'],
  [
    'final reads missing',
    { final: { wanted: 30, ok: 29, waitedMs: 9000 } },
    'unknown',
    2,
    'only 29 of 30 final reads succeeded',
  ],
  [
    'digests differ or cannot be compared',
    { digests: [digest('n1', 9, 'aa'), digest('n2', 9, 'bb'), digest('n3', 9, 'aa')] },
    'unknown',
    2,
    'the state digests differ at instance 9: n1 aa, n2 bb, n3 aa',
  ],
  [
    'digests differ or cannot be compared',
    { digests: [digest('n1', 9, 'aa'), digest('n2', 8, 'aa'), digest('n3', 9, 'aa')] },
    'unknown',
    2,
    'the state digests cannot be compared, because the nodes have not applied the same instances: n1 9, n2 8, n3 9',
  ],
  [
    'digests differ or cannot be compared',
    { digests: [digest('n1', 9, 'aa')] },
    'unknown',
    2,
    'only 1 of 3 nodes reported their state digest',
  ],
  [
    'no lease read while clocks lied',
    { clocks: { greatestSkews: [], leaseReads: 0 }, windows: [goodWindow(), goodWindow({ kind: 'clock' })] },
    'unknown',
    2,
    'lease reads were enabled, but none was served while clocks were skewed',
  ],
  [
    "the host's clock moved",
    { hostClockMovedMs: 2999.7, clocks: clocksThatLied },
    'unknown',
    2,
    "the host's wall clock moved by 3000 ms during the run, over the limit of 100 ms: clock skew cannot be attributed to the nemesis",
  ],
  [
    "the host's clock moved",
    { hostClockMovedMs: null, clocks: clocksThatLied },
    'unknown',
    2,
    "the run did not record whether the host's clock moved",
  ],
  [
    'recorder lag past its bound',
    { recorderLagP99Ms: 251 },
    'unknown',
    2,
    'completions were recorded 251 ms late (p99), over the limit of 250 ms: use a quieter machine or a lower --rate',
  ],
  [
    'a busy machine',
    { hostLoad: 6.3 },
    'valid',
    0,
    'this machine was overloaded: 6 runnable tasks per CPU. Nodes may stall and faults may have no effect, so runs may end as unknown: reduce other load, or lower --rate and --concurrency',
  ],
];

describe('the verdict table', () => {
  test('finds nothing in a good run, which is therefore valid', () => {
    expect(findings(factsOfAGoodRun())).toEqual([]);
    expect(combinedVerdict([])).toBe('valid');
  });

  test('lists the findings of the system last', () => {
    const own = { row: 'missing journal', verdict: 'unknown', sentence: 'there is none' } as const;
    const system = { ...factsOfAGoodRun().system, findings: [own] };
    expect(findings(factsOfAGoodRun({ system })).at(-1)).toEqual({ ...own, exitStatus: 2 });
  });

  test('skips the digest comparison for a system without digests', () => {
    const system = { ...factsOfAGoodRun().system, hasDigests: false };
    expect(findings(factsOfAGoodRun({ system, digests: null }))).toEqual([]);
  });

  test.each(cases)('%s', (row, changes, verdict, exitStatus, sentence) => {
    const found = findings(factsOfAGoodRun(changes));
    expect(found).toContainEqual(expect.objectContaining({ row, verdict, exitStatus, sentence }));
    expect(combinedVerdict(found)).toBe(verdict);
  });

  test('has a test case for every row, and row names are unique', () => {
    const names = verdictTable.map(({ rule }) => rowOf(rule));
    expect(new Set(names).size).toBe(names.length);
    expect(new Set(cases.map(([row]) => ruleOf({ row }).id))).toEqual(new Set(verdictTable.map(({ rule }) => rule)));
  });

  test('ranks invalid above unknown', () => {
    const found = findings(factsOfAGoodRun({ final: null, alarms: [{ node: 'n1', message: 'broken pick' }] }));
    expect(combinedVerdict(found)).toBe('invalid');
  });
});

describe('does not count against a run', () => {
  const rowsOf = (changes: Partial<RunFacts>): string[] => findings(factsOfAGoodRun(changes)).map(({ row }) => row);

  test('a run without faults, if none were requested', () => {
    expect(rowsOf({ faultKinds: [], windows: [] })).toEqual([]);
  });

  test('clients that only write', () => {
    const onlyWrites = { reads: 0, writes: 9 };
    const windows = [goodWindow({ during: onlyWrites, afterHeal: onlyWrites })];
    expect(rowsOf({ windows, hasReads: false })).toEqual([]);
    expect(rowsOf({ windows, hasReads: true })).not.toEqual([]);
  });

  test('a leader window that found no leader, if another window was effective', () => {
    expect(rowsOf({ windows: [goodWindow(), goodWindow({ number: 2, outcome: 'no-target' })] })).toEqual([]);
  });

  test('a window with no successful ops that is too short for an election', () => {
    const short = goodWindow({ number: 2, endMs: 6000, during: { reads: 0, writes: 0 } });
    expect(rowsOf({ windows: [goodWindow(), short] })).toEqual([]);
  });

  test('a window with no successful ops under a fault that may or may not allow progress', () => {
    const ring = goodWindow({ number: 2, prediction: 'may', during: { reads: 0, writes: 0 } });
    expect(rowsOf({ windows: [goodWindow(), ring] })).toEqual([]);
  });

  test('a long window with reads only, if a short one of its kind had writes too', () => {
    const short = goodWindow({ number: 2, startMs: 0, endMs: 1000 });
    expect(rowsOf({ windows: [goodWindow({ during: { reads: 5, writes: 0 } }), short] })).toEqual([]);
  });

  test('a host clock that drifted slightly, or was set during a run without clock faults', () => {
    expect(rowsOf({ hostClockMovedMs: 100, clocks: clocksThatLied })).toEqual([]);
    expect(rowsOf({ hostClockMovedMs: 3000, clocks: null })).toEqual([]);
  });

  test('no lease reads, if reads do not use leases or no clock was skewed', () => {
    const windows = [goodWindow(), goodWindow({ kind: 'clock' })];
    expect(rowsOf({ windows, clocks: { greatestSkews: [], leaseReads: null } })).toEqual([]);
    expect(rowsOf({ windows, clocks: { greatestSkews: [], leaseReads: 1 } })).toEqual([]);
    expect(rowsOf({ clocks: { greatestSkews: [], leaseReads: 0 } })).toEqual([]);
  });

  test('the last window of an interrupted run', () => {
    const last = goodWindow({ number: 2, afterHeal: { reads: 0, writes: 0 } });
    expect(rowsOf({ windows: [goodWindow(), last], isInterrupted: true })).toEqual([]);
    expect(rowsOf({ windows: [goodWindow(), last], isInterrupted: false })).toEqual([
      'no reads and writes after a heal',
    ]);
  });

  test('lists in which every append was read', () => {
    expect(rowsOf({ lists: { appends: 900, shown: 900, joined: 1 } })).toEqual([]);
  });
});

test('faults at places that a dense run never reached do not count against it', () => {
  const idle = [2, 3, 4, 5].map((number) => goodWindow({ number, outcome: 'idle', hitsCalls: true, isAtPlace: true }));
  const facts = factsOfAGoodRun({ dense: { reads: 9, writes: 9 }, windows: [goodWindow(), ...idle] });
  expect(combinedVerdict(findings(facts))).toBe('valid');
});

test('no other run makes up for a role that only keeps its connection after the faults', () => {
  const found = findings(factsOfAGoodRun({ roles: [{ ...mail, work: 'idle' }] }));
  expect(found).toMatchObject([{ verdict: 'unknown', isComplaint: true }]);
});

test.each([false, true])('an unfinished check is a complaint, unless the run was cut short (%s)', (isInterrupted) => {
  const verdict = { kind: 'unknown', code: 'unfinished', reasons: ['it still waits'] } as const;
  const found = findings({ ...factsOfAGoodRun(), isInterrupted, verdicts: [{ checker: 'marks', verdict }] });
  const own = found.find(({ row }) => row === rowOf('undecidedChecker'));
  expect([own?.verdict, own?.isComplaint === true]).toEqual(['unknown', !isInterrupted]);
});

test('a node that only sounds like a follower leaves the run unknown, with a remedy of its own', () => {
  expect(findings(factsOfAGoodRun({ outages: withoutSends('may-follow') }))).toMatchObject([
    { verdict: 'unknown', reasonId: 'maybeFollower' },
  ]);
});
