import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'vitest';
import type { Cell } from './crossed-checks.ts';
import { auditCheck, storeCommand } from './declared-checks.ts';
import { startBallotproof } from './start-ballotproof.ts';

const correct = 'excusable';

/** The keys that are the same in both formats. */
const data = {
  nodes: 2,
  settings: { bugs: correct },
  leaderLog: 'won the term',
  agreeSeconds: 0.5,
  needs: 'majority',
  alarms: ['damaged entry'],
  allowedAlarms: ['in a cache'],
  allowedAssertions: ['the cache is warm'],
  delivery: 'at-least-once',
  deduplicates: true,
  promisesRecovery: true,
  failoverSeconds: 30,
  recoverySeconds: 20,
};

const request = (workload: string, f: string, value: string): string =>
  `POST /op/${workload}/${f}/{key}/${value}/{requestId}`;

const yaml = {
  process: `${storeCommand} {node} {port} {nodes} {data} {bugs} none`,
  leader: 'GET /status -> role == leader',
  term: 'term',
  digest: { request: 'GET /dump', applied: 'applied', hash: 'hash' },
  localRead: 'GET /local/{key}',
  eventually: auditCheck,
  actions: { wipe: 'POST /operate -> done' },
  members: { remove: 'POST /operate -> done' },
  register: {
    read: request('register', 'read', 'null'),
    write: request('register', 'write', '{value}'),
    cas: request('register', 'cas', '[{from},{to}]'),
    revision: 'header Revision',
  },
  log: {
    send: request('lagging-log', 'send', '{value}'),
    poll: request('lagging-log', 'poll', '%7B%22from%22:{from}%7D'),
    commit: request('lagging-log', 'commit', '{offset}'),
    committed: request('lagging-log', 'committed', 'null'),
  },
};

/**
 * Simulates hiding-store.py with all keys, and expects the verdict of the cell. `retest` starts from a run of the broken store. It has to
 * accept the correct store as a fix, or else to fail with the broken one.
 */
export async function expectCell({ row, column, command, isBroken }: Cell, seed: number = 1): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-crossed-'));
  const store = join(folder, 'store');
  const expectStatus = async (statuses: readonly number[], ...args: readonly string[]): Promise<number | null> => {
    const { status, stdout, stderr } = await startBallotproof(...args, '--store', store).ended;
    expect(statuses, `${args.join(' ')}\n${stdout}${stderr}`).toContain(status);
    return status;
  };
  try {
    const { bug, nemesis = 'wipe', options = [], seconds = 4, runs = 1 } = column;
    const set = (hasBug: boolean): readonly string[] => ['--set', `bugs=${correct}${hasBug ? `,${bug}` : ''}`];
    const system = [
      '--workload',
      row.workload,
      '--system',
      writeDefinition({ row, column }, folder),
      '--environment',
      'sim',
    ];
    const pace = options.includes('--when') ? [] : ['--nemesis-interval', '4'];
    // The store keeps its request ids only in memory.
    const resend = options.includes('--resend') ? [] : ['--resend', '0'];
    const plan = [
      ...system,
      '--nemesis',
      nemesis,
      ...pace,
      ...resend,
      '--rate',
      '30',
      '--seed',
      String(seed),
      ...options,
    ];
    const failed = row.mayFail === true && bug.startsWith('refuses') ? [1, 2] : [1];
    const expected = isBroken ? failed : [0];
    if (command === 'hunt')
      await expectStatus(
        expected,
        'hunt',
        ...plan,
        ...set(isBroken),
        '--seeds',
        String(runs),
        '--workers',
        '1',
        '--no-explain',
      );
    else if (command === 'run')
      await expectStatus(expected, 'run', ...plan, ...set(isBroken), '--time-limit', String(seconds));
    else if ((await expectStatus(failed, 'run', ...plan, ...set(true), '--time-limit', String(seconds))) === 1)
      await expectStatus(expected, 'retest', join(store, 'latest'), ...set(isBroken), '--seeds', '7', '--workers', '1');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function writeDefinition({ row, column }: Pick<Cell, 'row' | 'column'>, folder: string): string {
  const { format } = row;
  // Claims need fixed members.
  const keys = column.keys.includes('members') ? data : { ...data, claims: 'log' };
  const path = join(folder, format === 'yaml' ? 'store.json' : 'store.mjs');
  const source = pathToFileURL(join(import.meta.dirname, 'hiding-module.mjs')).href;
  const given = [row, keys, storeCommand].map((each) => JSON.stringify(each)).join(', ');
  const module = `import { definitionWithAll } from '${source}';\nexport default definitionWithAll(${given});\n`;
  writeFileSync(path, format === 'yaml' ? JSON.stringify({ ...keys, ...yaml }) : module);
  return path;
}
