import * as z from 'zod/mini';
import { decimalNumber } from '#foundation';
import { is, keyName } from '#harness/yaml';

const { byName, either, fields, flag, items, list, optional, required, seconds, text, textLike, wholeNumber, word } =
  is;

/** A TCP port. */
export const port: is.Schema<number> = wholeNumber(1, 65_535);

const packageNames = list(textLike(/^\w[\w.+-]*$/, 'names of packages, such as "etcd"'), 1);
const regExp = is.noted(z.instanceof(RegExp), { tsType: 'RegExp', isOnlyInModules: true });
const logPatterns = list(either(text, regExp));
const count = wholeNumber(1, 1_000_000);
const fraction = is.scalar((given) => decimalNumber(keyName, given, { min: 0, max: 1 }), {
  type: 'number',
  minimum: 0,
  maximum: 1,
  tsType: 'number',
});

/** The keys whose values are plain data, and the same in YAML and in a module. After a change, run `npm run schemas`. */
export const dataKeys: is.Shape = {
  packages: optional(list(text), 'The Debian packages of the image.'),
  image: optional(
    text,
    'Or the name of an image, or its archive `FILE.tar`.',
    'It may contain settings: `postgres:{tag}`.',
  ),
  dockerfile: optional(text, 'Or the folder of a Dockerfile.'),
  versions: optional(
    fields({
      conda: optional(packageNames, 'Packages on conda-forge.'),
      debian: optional(packageNames, 'Packages in Debian.'),
    }),
    'Adds the settings `version` and `upgrade`, for the first package of a list.',
    'If `settings` has a default for it, the definition needs no other image.',
  ),
  compose: optional(either(text, items(text, 1)), 'Or the Compose files that define the nodes.'),
  containers: optional(text, 'Or the label of running containers, as `name=value`.'),
  profiles: optional(list(text), 'The Compose profiles to enable (default: `COMPOSE_PROFILES`).'),
  services: optional(
    list(text),
    'The services that are nodes (default: those with the same image, or all running containers).',
  ),
  nodes: optional(
    wholeNumber(1, 31),
    'The number of nodes (default: 3).',
    '`--nodes` overrides it. Externally defined nodes determine their own count.',
  ),
  quorums: optional(
    text,
    'Sizes such as `5/3/3/4`, or a quorum file. Replaces `nodes` and `needs`.',
    '`--quorums` overrides it. The settings then have `phase1`, `classic` and `fast` (the sizes), and `quorums` (the content of a quorum file).',
  ),
  changeQuorums: optional(
    word('rolling-restart'),
    'For `--nemesis quorum-change`: the nodes restart one by one with new quorums.',
  ),
  zones: optional(text, 'Zones that faults can target: `2,1` or `a=n1,n2;b=n3`.', '`--zones` overrides them.'),
  ports: optional(
    byName(port, '"ports: { raft: 2380 }"', /^[A-Za-z]\w*$/),
    'Further ports of a node: `{ raft: 2380 }`.',
    'A local process gets free ports instead, so use `{port:raft}` and `{address:raft}`, or in a module `namedPorts` and `advertised` of the node.',
  ),
  settings: optional(
    byName(text, '{ sync: always }'),
    'The settings of `--set`, with their defaults.',
    'Others are refused.',
  ),
  choices: optional(
    byName(either(items(text, 1), word('number')), '{ sync: [always, never] }'),
    'The values that a setting may have (default: any): a list, or `number` for whole numbers from 0.',
  ),
  upgrade: optional(byName(text, '{ binary: ./new }'), 'The settings of upgraded nodes.'),
  hunt: optional(
    fields({
      settings: optional(
        byName(list(text, 1), '{ batch: [1, 64] }'),
        'The values to draw for each setting.',
        'The system has to keep its promises with each of them. Other settings are never drawn.',
      ),
      faults: optional(list(text), 'Further faults that the system has to survive, such as `power`.'),
      without: optional(list(text), 'Workloads and faults that are not drawn.'),
      nodes: optional(
        list(wholeNumber(1, 31), 1),
        'The numbers of nodes of dense runs (default without `nodes`: 3, 3, 5, 3).',
      ),
    }),
    'What `hunt` may draw.',
  ),
  secrets: optional(
    list(textLike(/^[A-Za-z_]\w*$/, 'names of environment variables, such as "PASSWORD"')),
    'Environment variables that nodes and clients get, and that are never stored.',
    'Their values are also among the settings.',
  ),
  data: optional(list(text), 'The data directories of a container, for the faults `power` and `disk`.'),
  start: optional(
    word('together', 'first-alone'),
    '`first-alone`: the others start when the first node is ready (default: `together`).',
  ),
  startSeconds: optional(seconds(1, 3600), 'The time that a node may take to become ready (default: 60).'),
  memoryMegabytes: optional(
    wholeNumber(16, 1_048_576),
    'A node that uses more memory is killed (default: 4096 if simulated).',
    'It applies to simulated nodes and to processes, and replaces `mem_limit` of a Compose file.',
  ),
  logMegabytes: optional(
    wholeNumber(1, 2000),
    'A longer log is cut, and the run is not valid (default: 256).',
    'It applies to simulated nodes and to processes.',
  ),
  needs: optional(
    wholeNumber(1, 31, 'majority'),
    'The connected nodes needed for progress (default: no progress is promised during a fault).',
  ),
  load: optional(
    fields({
      concurrency: optional(
        textLike(/^([1-9]\d*n|[1-9][\d_.]*[kK]?)$/, 'a number of clients, such as 10 or 2n'),
        'As `--concurrency`.',
      ),
      rate: optional(
        textLike(/^(max|[\d.][\d_.e]* *[kK]?(\/s)?)$/, 'operations per second, such as 500, or "max"'),
        'As `--rate`.',
      ),
      lists: optional(
        fields({
          keysInUse: required(count, 'The lists in use at the same time.'),
          appendsPerKey: required(count, 'The appends after which a list is replaced.'),
          microsMax: required(count, 'The most micro-operations in a transaction.'),
          scanFraction: optional(fraction, 'The share of transactions that read every list; the others only append.'),
          keys: optional(word('even', 'skewed'), '`even`: few transactions conflict (default: `skewed`).'),
        }),
        'For the workload `append`.',
      ),
    }),
    'The default load. The command line overrides it.',
  ),
  without: optional(list(word('cas', 'commit', 'zero')), 'What the workloads omit: `cas`, `commit`, or `zero` (0).'),
  delivery: optional(word('exactly-once', 'at-least-once'), 'Whether logs may have duplicates.'),
  promisesRecovery: optional(
    flag,
    'The system serves clients again within 20 seconds after the last heal.',
    'A run that does not recover is `invalid` if this is set, and `unknown` otherwise.',
  ),
  agreeSeconds: optional(
    seconds(0.001, 3600),
    'The time that replicas may take to agree. The final reads wait this long (default: no wait).',
    'It is for a system that spreads writes in the background, and begins after the last write and heal.',
  ),
  deduplicates: optional(
    flag,
    'An operation that is sent again with its request id takes effect once.',
    'That holds at whichever nodes it arrives, and they repeat its answer. `--resend` and `--pipeline` need it.',
  ),
  alarms: optional(
    logPatterns,
    'Log texts or `/patterns/` which show that a node has detected damage.',
    'A text between slashes is a regular expression, unless it is a path.',
  ),
  allowedAlarms: optional(
    logPatterns,
    'Log lines that are no violation, although they match `alarms` or look like a crash.',
  ),
  allowedAssertions: optional(list(text), 'The messages of Antithesis assertions that may fail.'),
  leaderLog: optional(
    textLike(/\S/, 'a text, such as "became leader at term"'),
    'The text before the term in the log of a node that has won an election.',
  ),
};

/** The keys of `members` that are plain data. */
export const memberData: is.Shape = {
  join: optional(byName(text, '{ state: existing }'), 'The settings of new members.'),
  startFirst: optional(flag, 'They start before `add`.'),
};

/** The key `file` of `claims`. */
export const claimsFile: is.Schema = optional(
  textLike(
    /^(?!(.*\/)?\.\.(\/|$))[^{}]*[^{}/]$/,
    `a file in the node's data, without placeholders and "..", such as votes.log`,
  ),
  "A file in the node's data, or an absolute path in its container (default: the log).",
);
