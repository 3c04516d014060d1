/** Each workload, crossed with each key of definitions that judges something, and with each command that gives a verdict. */

export const commands = ['run', 'hunt', 'retest'] as const;

/** A workload, and the format of the definition that has its client. */
export type Row = Readonly<{
  workload: string;
  format: 'module' | 'yaml';
  /** The operations that the workload draws. The store refuses each of them in turn. */
  operations: readonly string[];
  /** Those of them that are drawn too seldom for a short run to prove their refusal (default: none). */
  rare?: readonly string[];
  /** Whether each operation has one key, and so a revision (default: true). */
  hasKeys?: boolean;
  /** Whether their refusal proves nothing, so that it may end `unknown` (default: false). */
  mayFail?: boolean;
}>;

/** The bug of hiding-store.py that only these keys find. Every definition of the table has all keys. */
export type Column = Readonly<{
  keys: readonly string[];
  bug: string;
  /** The workload with which its sample runs. */
  sample: string;
  /** The faults (default: an operator action), and further options. */
  nemesis?: string;
  options?: readonly string[];
  /** The time limit of a run (default: 4). */
  seconds?: number;
  /** The runs of a hunt, whose first one is short (default: 1). */
  runs?: number;
  /** Whether the cell makes sense (default: all do). */
  fits?: (row: Row) => boolean;
}>;

/** `isBroken` false: the store has no bug, and the command has the options of the column. */
export type Cell = Readonly<{
  name: string;
  row: Row;
  column: Column;
  command: (typeof commands)[number];
  isBroken: boolean;
}>;

const inModule = (workload: string, ...operations: readonly string[]): Row => ({
  workload,
  format: 'module',
  operations,
});

export const rows: readonly Row[] = [
  inModule('register', 'cas', 'read', 'write'),
  { ...inModule('append', 'txn'), hasKeys: false },
  { ...inModule('rw-register', 'txn'), hasKeys: false },
  inModule('counter', 'add', 'read'),
  inModule('bank', 'transfer', 'read'),
  { ...inModule('single-set', 'add'), hasKeys: false },
  inModule('keyed-set', 'add', 'read'),
  { ...inModule('single-queue', 'dequeue', 'enqueue'), hasKeys: false },
  inModule('keyed-queue', 'dequeue', 'enqueue'),
  { ...inModule('single-lock', 'release', 'acquire'), hasKeys: false, mayFail: true },
  { ...inModule('keyed-lock', 'write', 'acquire', 'release'), mayFail: true },
  inModule('unique-ids', 'generate'),
  inModule('monotonic', 'increment', 'read'),
  { ...inModule('watch', 'watch', 'publish'), hasKeys: false },
  inModule('log', 'commit', 'committed', 'poll', 'send'),
  { ...inModule('ranges', 'put', 'compact', 'delete', 'read', 'txn'), rare: ['compact'], hasKeys: false },
  { ...inModule('leases', 'grant', 'attach', 'read', 'renew', 'revoke'), rare: ['grant', 'revoke'], hasKeys: false },
  // A custom workload.
  inModule('turns', 'write', 'read'),
  { workload: 'register', format: 'yaml', operations: ['cas'] },
  { workload: 'log', format: 'yaml', operations: ['send'] },
];

function among(...workloads: readonly string[]): (row: Row) => boolean {
  return ({ workload }) => workloads.includes(workload);
}

/** In the columns with the bug `operator`, the store forgets its data, and the check of the workload has to notice. */
export const columns: Readonly<Record<string, Column>> = {
  actions: {
    keys: [
      'actions',
      'workloads',
      'customWorkloads',
      'register.read',
      'register.write',
      'register.cas',
      'log',
      'leases',
    ],
    sample: 'single-lock',
    bug: 'operator',
  },
  members: {
    keys: ['members'],
    sample: 'keyed-set',
    bug: 'operator',
    nemesis: 'replace-member@n3',
    options: ['--nodes', '3'],
  },
  customFaults: {
    keys: ['customFaults'],
    sample: 'bank',
    bug: 'operator',
    nemesis: 'erase',
    fits: (row) => row.format === 'module',
  },
  term: { keys: ['leader', 'term'], sample: 'rw-register', bug: 'wrong-term' },
  leaderLog: { keys: ['leaderLog'], sample: 'unique-ids', bug: 'wrong-leaderLog' },
  digest: { keys: ['digest'], sample: 'watch', bug: 'wrong-digest' },
  localRead: { keys: ['localRead', 'agreeSeconds'], sample: 'single-set', bug: 'wrong-localRead' },
  revision: {
    keys: ['register.revision'],
    sample: 'monotonic',
    bug: 'revision',
    // In YAML, it is a key of registers, so the polls of the correct store lag.
    fits: ({ format, workload, hasKeys = true }) => hasKeys && (format === 'module' || workload === 'register'),
  },
  eventually: { keys: ['eventually'], sample: 'register', bug: 'audit', fits: (row) => row.format === 'yaml' },
  claims: { keys: ['claims'], sample: 'keyed-lock', bug: 'votes' },
  alarms: { keys: ['alarms', 'allowedAlarms'], sample: 'single-queue', bug: 'alarm' },
  assertions: { keys: ['allowedAssertions'], sample: 'keyed-queue', bug: 'assertion' },
  delivery: { keys: ['delivery'], sample: 'log', bug: 'gap', fits: among('log') },
  promises: { keys: ['promises'], sample: 'append', bug: 'torn', fits: among('append') },
  deduplicates: {
    keys: ['deduplicates'],
    sample: 'counter',
    bug: 'repeats',
    options: ['--resend', '50'],
    fits: among('append', 'counter', 'keyed-queue', 'watch'),
  },
  needs: {
    // `quorums` is another way to give `needs`.
    keys: ['needs', 'quorums', 'failoverSeconds'],
    sample: 'register',
    bug: 'waits',
    nemesis: 'pause@n3',
    options: ['--nodes', '3', '--when', 'any', '--nemesis-interval', '0.5', '--op-timeout', '2'],
    // Only some of the pauses are long enough.
    seconds: 30,
    runs: 4,
    fits: among('register', 'append', 'log'),
  },
  promisesRecovery: { keys: ['promisesRecovery', 'recoverySeconds'], sample: 'log', bug: 'refuses-{f}' },
};

/** All cells. Columns with the same options share their correct store. */
export const cells: readonly Cell[] = rows.flatMap((row) =>
  Object.entries(columns)
    .filter(([, { fits }]) => fits?.(row) ?? true)
    .flatMap(([key, column]) => {
      const hasOwnOptions = key === 'actions' || column.nemesis !== undefined || column.options !== undefined;
      const usual = row.operations.filter((f) => row.rare?.includes(f) !== true);
      const bugs = [...new Set(usual.map((f) => column.bug.replace('{f}', f)))];
      return commands.flatMap((command): readonly Cell[] => {
        const place = `${command} ${row.workload} (${row.format}) with ${key}`;
        return [
          ...(hasOwnOptions ? [{ name: `${place}: correct`, row, column, command, isBroken: false }] : []),
          ...bugs.map((bug) => ({
            name: `${place}: ${bug}`,
            row,
            column: { ...column, bug },
            command,
            isBroken: true,
          })),
        ];
      });
    }),
);

/** The cells that are run: a correct run of each row, and one broken run of each column. */
export const samples: readonly Cell[] = [
  ...cells.filter(({ command, isBroken, column }) => command === 'run' && !isBroken && column === columns['actions']),
  ...Object.values(columns).flatMap(
    ({ keys, sample }) =>
      cells.find(({ row, column, isBroken }) => isBroken && column.keys === keys && row.workload === sample) ?? [],
  ),
];
