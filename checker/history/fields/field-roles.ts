/** Roles that one field of a record has. `tag` is a field such as `type` or `kind`, whose meaning depends on the record. */
export type Slot =
  | 'process'
  | 'type'
  | 'f'
  | 'tag'
  | 'key'
  | 'value'
  | 'input'
  | 'output'
  | 'expected'
  | 'next'
  | 'found'
  | 'time'
  | 'start'
  | 'end'
  | 'node';

/** Roles of fields that say how an operation ended. `outcome` is the field that the user named; the last four are flags. */
export type Sign = 'outcome' | 'status' | 'error' | 'succeeded' | 'failed' | 'lost' | 'answered';

/**
 * Roles of ignored fields. A `label` may be a key, a `counter` may be the order of events, a `comment` may be an outcome word, an
 * `unknown` field may be anything, and a `harmless` field is none of these.
 */
export type Ignored = 'label' | 'counter' | 'comment' | 'unknown' | 'harmless';

/** Only a field that the user names has the role `commit`. */
export type Role = Slot | Sign | Ignored | 'commit';

/** If several fields of a record have the same slot, the one with the lowest rank gets it. */
export type RankedRole = Readonly<{ role: Role; rank: number }>;

/** The role that a field usually has, by its name in any spelling: `ClientId`, `client_id`, `:client-id`. */
export function usualRole(name: string): RankedRole {
  const plain = plainWord(name);
  const known = roles.get(plain);
  if (known !== undefined) return known;
  const [, stem = ''] = timeName.exec(plain) ?? [];
  const time = roles.get(stem);
  if (time?.role === 'start' || time?.role === 'end' || time?.role === 'time')
    return { ...time, rank: time.rank + 0.5 };
  const words = name.split(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/).filter((word) => word !== '');
  return { role: roleOfWords(words.map(plainWord)), rank: 0 };
}

/** Only the letters and digits of a name or a word, in lower case. */
export function plainWord(word: string): string {
  return word.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

/** Nanoseconds per unit, if the name of a time ends in a unit; else null. */
export function unitNs(name: string): number | null {
  const [, unit = ''] = /(?:[_-]|(?<=[a-z])(?=[A-Z]))([A-Za-z][a-z]*|[A-Z]+)$/.exec(name) ?? [];
  return units.find(([names]) => names.test(unit))?.[1] ?? null;
}

const units: readonly (readonly [RegExp, number])[] = [
  [/^(?:ns|nano.*)$/i, 1],
  [/^(?:us|micro.*)$/i, 1e3],
  [/^(?:ms|milli.*)$/i, 1e6],
  [/^(?:s|sec.*)$/i, 1e9],
];

const timeName =
  /^(?:t|ts|time)?(start|started|call|called|invoke|invoked|invocation|begin|sent|end|ended|return|returned|ret|complete|completed|completion|finish|finished|response|time|timestamp|ts|t)(?:at|time|ts|timestamp)?(?:unix)?(?:ns|us|ms|s|secs?|seconds|nanos?|micros?|millis?)?$/;

/** The names of each role, the most certain first. */
const names: Readonly<Record<Exclude<Role, 'type' | 'outcome' | 'unknown' | 'commit'>, string>> = {
  process: 'process clientid client proc processid thread threadid worker workerid session sessionid actor cid tid pid',
  f: 'f op operation method func function fn opname optype cmd command',
  tag: 'type kind event action phase eventtype',
  key: 'key k keyname register reg',
  value: 'value val v data payload',
  input: 'input in arg argument request req writevalue valuewritten written delta amount by',
  output: 'output result out returnvalue retval readvalue valueread observed res resp reply response ret',
  expected: 'expected expect expectedvalue old oldvalue from compare',
  next: 'new newvalue to',
  found: 'found exists',
  time: 'timens time timestamp ts t at',
  start: 'call start starttime calltime invoketime begin invoke invocation started invoked called sent t0',
  end: 'end endtime returntime completetime finish return complete completion ended finished t1',
  node: 'answeredby node',
  status: 'status outcome state statuscode httpstatus code resultcode verdict',
  error: 'error err exception errormessage errormsg errmsg errorcode errcode errno rc exitcode failure',
  succeeded: 'ok success succeeded successful isok issuccess ack acked acknowledged committed applied accepted swapped',
  failed: 'failed fail aborted rejected iserror haserror',
  lost: 'unknown timeout timedout indeterminate maybe pending crashed ambiguous uncertain',
  answered: 'completed done returned definite',
  label: 'id name shard partition',
  counter: 'index idx seq sequence step tick line n i',
  comment: 'comment comments note notes description desc remark remarks annotation label tag hint why',
  harmless:
    'final opindex latency duration elapsed took rtt ms ns us micros millis nanos seconds host hostname server replica peer ' +
    'endpoint addr address ip port url leader coordinator target via region zone dc datacenter rack pod term epoch ballot round ' +
    'revision rev version attempt attempts retry retries tries trace span uuid guid seed run test workload tags labels ' +
    'consistency level logger bytes size ttl user dur lat delay cluster instance conn connection source origin machine az site ' +
    'role hops count offset lsn goroutine',
};

const roles: ReadonlyMap<string, RankedRole> = new Map(
  Object.entries(names).flatMap(([role, list]) =>
    list.split(' ').map((name, rank): [string, RankedRole] => [name, { role: role as Role, rank }]),
  ),
);

/** A name of several words is judged by its last one: `trace_id`, `raftTerm`, `write_status`. */
function roleOfWords(words: readonly string[]): Role {
  const [first, last] = [words[0], words.at(-1)].map((word) => roles.get(word ?? '')?.role);
  if (words.length === 2 && words[0] === 'op' && last !== undefined) return last;
  if (last === 'label') return first === 'harmless' || first === 'node' || first === 'process' ? 'harmless' : 'label';
  if (last === 'counter' || last === 'comment') return last;
  if (last === 'node' || (last === 'harmless' && unitNs(words.join('_')) === null)) return 'harmless';
  // `latency_ms` is harmless, but `wall_ms` may be the time.
  return first === 'harmless' && (last === 'harmless' || last === 'time') ? 'harmless' : 'unknown';
}
