export type Keys = Readonly<Record<string, unknown>>;
export type Form = 'process' | 'image' | 'compose';

/** A definition of the program in `program/`, and what an answer has to say about it. */
export type Store = Readonly<{
  name: string;
  /** The setting `flaw` of the program. */
  flaw: string;
  /** The promises and offers of the definition, beside those that all stores have. */
  keys: Keys;
  sizes: readonly number[];
  forms: readonly Form[];
  /** Whether the clients go to a further node of the role `front`, which follows the voters of the role `db`. */
  hasFront: boolean;
  /** Matches each plain name of what was not tested if the flaw stayed unseen; null: the store is correct. */
  gap: RegExp | null;
  /** The options with which one simulated run convicts the flaw. */
  witness: string;
}>;

type Traits = Partial<Pick<Store, 'flaw' | 'keys' | 'sizes' | 'forms' | 'hasFront'>>;

const read = 'GET /kv?key={key} -> value';
const write = 'PUT /kv?key={key}&value={value}';

/** The requests of a store that has no others. */
export const register: Readonly<Record<'read' | 'write' | 'cas', string>> = {
  read,
  write,
  cas: 'PUT /kv?key={key}&value={to}&from={from}',
};

const replicated = { sizes: [3] };
const versioned = { register: { read, write: `${write}&version={version:0}`, version: 'version' } };
const deduplicating = {
  deduplicates: true,
  register: { read, write: `${write}&id={requestId}`, cas: `${register.cas}&id={requestId}` },
};
const marked = {
  register: undefined,
  marks: {
    write: "curl -X PUT 'localhost:8080/kv?key={mark}&value=1'",
    read: "curl 'localhost:8080/kv?key={mark}'",
  },
};
const term = { term: 'term' };
const leaderLog = { leaderLog: 'became leader at term' };
const digest = { digest: { request: 'GET /status', applied: 'applied', hash: 'hash' } };
const localRead = { localRead: 'GET /local?key={key} -> value', agreeSeconds: 2 };
const actions = { actions: { compact: 'POST /compact' } };
const upgrade = { upgrade: { build: 'new' } };
const alarms = { alarms: ['the index is damaged'] };
const members = {
  members: { remove: 'POST /members?key={otherIndex}&value=remove', add: 'POST /members?key={otherIndex}&value=add' },
};
const cached = { settings: { cache: ['off', 'on'] } };
const offering = (...faults: readonly string[]): Keys => ({ hunt: { faults } });

// A fault with a variant after it, such as "partition bridge" or "kill:move", names only that variant.
const kills = /\bkill(s|ed|ing)?\b(?![: ](vanish|move))/;
const pauses = /\bpaus(e|es|ed|ing)\b/;
const power = /\bpower\b/;
const failover = /\bfail(s|ed)? ?over|\bleader (was|is|stayed) (never )?(away|gone)/;
const recovery = /\brecover/;
const newLeader = /\bterms?\b|\belections?\b|\bleader ?(change|log)|\bchange of (the )?leader/;
const compared = /\bversion(s|ed)?\b|\bcas\b|\bcompare-and-set/;
const onKill = '--nemesis kill@all';

/** Each flaw shows only if its promise is at stake, or if its fault is made. A broken node finds no key any more. */
export const stores: readonly Store[] = [
  correct('none', {
    keys: {
      ...deduplicating,
      register: { ...deduplicating.register, revision: 'revision' },
      ...term,
      ...leaderLog,
      ...digest,
      ...localRead,
      ...actions,
      ...upgrade,
      ...alarms,
      ...members,
      failoverSeconds: 10,
      recoverySeconds: 15,
      hunt: { ...cached, faults: ['power', 'disk', 'error', 'delay', 'clock', 'starve:files'] },
    },
  }),
  correct('none-plain', {}),
  correct('none-version', { keys: versioned }),
  correct('none-marks', { keys: marked }),
  correct('none-roles', { hasFront: true }),

  // After a kill, or after a stop, a node leaves the writes of its journal out of its state.
  flawed('kill', kills, onKill),
  flawed('stop', /\bstop(s|ped)?\b(?! (after|at|early))|\bSIGTERM/, '--nemesis stop@all'),
  // The log reaches the disk only at a stop, so only other nodes can give it back.
  flawed(
    'kill-all',
    /\b(kill|crash)[^.]*\b(all|every|whole)\b|\b(all|every|whole)\b[^.]*\b(kill|at once)/,
    onKill,
    replicated,
  ),
  // After a start, writes to the keys from before it are acknowledged and dropped.
  flawed(
    'old-keys',
    either(kills, /\bkeys?\b[^.]*\b(before and after|across|again)/),
    '--nemesis kill@all --concurrency 12 --rate 40',
  ),
  flawed('power', power, '--nemesis power@all', { keys: offering('power') }),
  flawed('folder-sync', either(power, /\bneedsFolderSync|\bfolder/), '--nemesis power@all', {
    keys: { needsFolderSync: true, ...offering('power') },
  }),
  // The journal is outside the volume.
  flawed('recreate', /\brecreat|\bnew container/, '--nemesis recreate', { forms: ['compose'] }),
  flawed('marks-kill', kills, onKill, { flaw: 'kill', keys: marked }),
  flawed('marks-power', power, '--nemesis power@all', { flaw: 'power', keys: marked }),

  // Only the first node ever leads, or an election begins after 8 s.
  flawed('no-failover', failover, '--nemesis kill@leader --nemesis-interval 40 --time-limit 45', {
    ...replicated,
    keys: { failoverSeconds: 15 },
  }),
  flawed('slow-failover', failover, '--nemesis kill@leader --nemesis-interval 30 --time-limit 30 --op-timeout 1', {
    ...replicated,
    keys: { failoverSeconds: 4 },
  }),
  // After a pause or a restart, a node refuses all requests for 15 s, or for ever.
  flawed('slow-recovery', recovery, '--nemesis pause@all --time-limit 10', { keys: { recoverySeconds: 5 } }),
  flawed('no-recovery', recovery, '--nemesis pause@all --time-limit 10'),
  // A write needs all nodes.
  flawed(
    'needs',
    either(failover, /\bneeds\b|\bmajority\b|\bquorum\b/),
    '--nemesis kill@one --nemesis-interval 40 --time-limit 45',
    {
      ...replicated,
      keys: { failoverSeconds: 15 },
    },
  ),
  // After a restart, a node serves clients, but it never leads, and never tells the leader that it has an entry.
  flawed('unreliable', either(recovery, /\brel(y|ied|ies)\b/), '--nemesis kill@one --time-limit 10', replicated),
  // The front never dials a node again that it has reached once.
  flawed('role', either(kills, /\b(front|db)\d?\b/), '--nemesis kill@db:all', { hasFront: true }),

  // The own copy of the first node has the first value of each key.
  flawed('local-read', /\blocalRead|\bagree/, '--nemesis none', { ...replicated, keys: localRead }),
  flawed('digest', /\bdigest|\bsame state/, '--nemesis none', { ...replicated, keys: digest }),
  // Each leader reports, or logs, the term 1.
  flawed('term', newLeader, '--nemesis kill@leader', { ...replicated, keys: term }),
  flawed('leader-log', newLeader, '--nemesis kill@leader', { ...replicated, keys: leaderLog }),
  // Revisions count from the last start.
  flawed('revision', either(kills, /\brevision/), '--nemesis kill@all --concurrency 12 --rate 40', {
    keys: { register: { ...register, revision: 'revision' } },
  }),
  // The store ignores the expected value, the expected version, or the id of a request.
  flawed('cas', /\bcas\b|\bcompare-and-set/, '--nemesis none'),
  flawed('version-cas', compared, '--nemesis none --rate 200 --concurrency 8 --time-limit 3', {
    flaw: 'version',
    keys: { register: { ...versioned.register, write, cas: 'PUT /kv?key={key}&value={to}&version={version:0}' } },
  }),
  flawed('version', compared, '--nemesis none --rate 200 --concurrency 8 --time-limit 3', {
    keys: versioned,
  }),
  flawed(
    'duplicates',
    /\bdeduplicat|\bduplicate (request|op)|\bre-?sen[dt]|\bsent (again|twice)|\brequest ids?\b|\bonly once/,
    '--nemesis none --resend 50 --rate 400 --concurrency 8 --time-limit 2',
    {
      keys: deduplicating,
    },
  ),
  // A node logs an alarm after a kill.
  flawed('alarm', either(kills, /\balarm/), onKill, { keys: alarms }),
  // With the cache, reads give the first value of a key. Compose services take no settings.
  flawed('setting', /\bcache\b|\bhunt\.settings|\bsettings\b/, '--nemesis none --set cache=on', {
    keys: { hunt: cached },
    forms: ['process', 'image'],
  }),
  flawed('action', /\bcompact\b|\bactions?\b/, '--nemesis compact', { keys: actions }),
  flawed('members', /\bmember/, '--nemesis replace-member', { ...replicated, keys: members }),
  // The new build leaves the writes of its journal out of its state.
  flawed('upgrade', /\bupgrad/, '--nemesis upgrade', { keys: upgrade }),

  // A node that hears nobody reads its own copy.
  flawed(
    'partition',
    /\bpartitions?\b(?![: ](halves|random|ring|bridge|mute|clients))/,
    '--nemesis partition:isolate',
    replicated,
  ),
  // A node breaks when it meets the fault.
  flawed('pause', pauses, '--nemesis pause'),
  flawed('restart', /\brestart(s|ed)?\b(?![: ](rolling|swizzle))/, '--nemesis restart:storm'),
  flawed('crash', /\bcrash(es)?\b/, '--nemesis crash:after-write'),
  flawed('disk', /\bdisks?\b(?![: ]slow)/, '--nemesis disk:full', { keys: offering('disk') }),
  flawed('error', /\berrors?\b(?![: ]read)/, '--nemesis error:sync-eio', { keys: offering('error') }),
  flawed('delay', /(?<!link[: ]|thread )\bdelay\b/, '--nemesis delay:sync', { keys: offering('delay') }),
  flawed('stall', /\bstall(s|ed)?\b(?![: ](calls|code))/, '--nemesis stall:sync'),
  flawed('starve', /\bstarv\w+\b(?![: ]files)/, '--nemesis starve:cpu'),
  flawed('files', /\bstarv\w+\b(?![: ]cpu)/, '--nemesis starve:files', { keys: offering('starve:files') }),
  flawed('link', /\blinks?\b(?![: ](duplicate|flap))/, '--nemesis link:delay', replicated),
  flawed('connection', /\bconnections?\b(?![: ]hold)/, '--nemesis connection:reset', replicated),
  flawed('clock', /\bclocks?\b(?![: ]rate)/, '--nemesis clock:bump', { keys: offering('clock') }),
];

function correct(name: string, traits: Traits): Store {
  return { ...flawed(name, /^/, '', { flaw: 'none', ...traits }), gap: null };
}

function flawed(name: string, gap: RegExp, witness: string, traits: Traits = {}): Store {
  const usual = {
    flaw: name,
    keys: {},
    sizes: [1, 3],
    forms: ['process', 'image', 'compose'],
    hasFront: false,
  } as const;
  return { name, ...usual, ...traits, gap: new RegExp(gap, 'i'), witness };
}

function either(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'));
}
