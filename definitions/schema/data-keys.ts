import * as z from 'zod/mini';
import { decimalNumber } from '#foundation';
import { knownBugSchema } from '#harness/judge';
import { is, keyName } from '#harness/plan';
import { clockDrift, clockSkewMs } from '../clock-keys.ts';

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

/** `0`, or a text that `read` accepts. It stays as it is written, so a checked definition can be checked again. */
function textReadBy(read: (key: string, given: string) => number, pattern: string, label: string): is.Schema<string> {
  const anyOf = [{ enum: [0] }, { type: 'string', pattern: `^(0|${pattern})$` }];
  const checked = (given: string): string => {
    read(keyName, given);
    return given;
  };
  return is.scalar(checked, { anyOf, label, tsType: 'string | 0' });
}

/** The keys of `proposers` that are the same in YAML and in a module. */
export const proposerData: is.Shape = {
  nodes: optional(wholeNumber(1, 30), 'The number of proposers (default: 2). They are called p1, p2, and so on.'),
  services: optional(list(text, 1), 'With `compose` or `containers`: those of the nodes that are the proposers.'),
};

/** What the key `proposers` means in YAML. */
export const proposersMeaning: readonly [summary: string, ...rules: string[]] = [
  'An earlier way to write two roles: further nodes that serve the clients and never vote. The other nodes are then only acceptors, and `quorums`, `nodes` and `needs` count only those.',
  '`{acceptors}` and `{proposers}` list the two roles. `{nodes}`, `{peers}`, actions, and the targets `one`, `minority`, `majority` and `all` cover both.',
  'Both roles share the image, `port`, `ports`, `data`, `environment`, `files` and `processes`. If the acceptors keep data, a hunt also kills proposers without a disk.',
  'An acceptor is ready when one of its ports takes a TCP connection. Only proposers get operations, `leader`, `digest` and `localRead`. With `claims`, acceptors report promises and votes, and proposers may report choices and elections.',
  'With `quorums` or `needs`, operations have to succeed while one proposer is connected to its clients and to enough acceptors.',
  'The proposers come first among the nodes, so `p1` gets the steps of `prepare` and the first place in `zones`. `--concurrency 2n` counts the proposers.',
];

/** The keys whose values are plain data, and the same in YAML and in a module. After a change, run `npm run docs:generate`. */
export const dataKeys: is.Shape = {
  packages: optional(list(text), 'Debian packages, from which Ballotproof builds the image of the nodes.'),
  image: optional(
    text,
    'The image of the nodes: its name, or an archive `FILE.tar`.',
    'It may contain settings: `postgres:{tag}`.',
  ),
  dockerfile: optional(
    text,
    'The folder of a Dockerfile that builds the image of the nodes.',
    'Each run builds it with your own `docker` command, so your cached layers, your logins and BuildKit apply. The latest builds of 20 folders are kept as images named `ballotproof-build`.',
    'The build argument `BASE` names a local Debian image. A Dockerfile that begins with `ARG BASE` and `FROM ${BASE}` needs no registry.',
  ),
  versions: optional(
    fields({
      conda: optional(packageNames, 'Packages on conda-forge.'),
      debian: optional(packageNames, 'Packages in Debian.'),
    }),
    'Packages that have releases of your system. `--set version=3.5` then installs that version of the first package, and `--set upgrade=3.6` names the version for upgrades.',
    'Ballotproof looks on conda-forge first, and then in Debian bookworm, trixie and sid. `version=3` is the newest 3.x of the first source that has one. The report names the installed version.',
    'Without a version, the nodes run their usual image or program. If `settings` has a default for `version`, the definition needs no other image.',
    'Real processes cannot run a downloaded version. With `--set version=`, they run the program that is installed on your machine.',
    'In an image, the packages of conda-forge are in `/opt/conda` and on the `PATH`. The latest 20 images are kept as `ballotproof-version`. Remove one to get a newer 3.x.',
    'For a simulated `process`, the packages are unpacked into `~/.cache/ballotproof/versions`, and `$BALLOTPROOF_UNPACKED` is their folder. Those of Debian need `apt-get`, but no root, and their shared libraries have to be installed on your machine.',
  ),
  build: optional(
    text,
    'The shell command that builds the program in a fresh checkout, such as `make`. Only the search for the commit of a bug runs it.',
    'It runs in the folder of the definition. A Dockerfile and a Compose `build` need none. With `image`, it has to give the image the name `$BALLOTPROOF_IMAGE`.',
  ),
  compose: optional(
    either(text, items(text, 1)),
    'The Compose file or files that define the nodes.',
    'Compose itself reads them, so variables, `.env`, `extends` and `include` work.',
    'For one file with a default name, such as `compose.yaml`, its override file is read too. If `COMPOSE_FILE` begins with that file, the files in that variable are read instead. To read only the files that you name, write a list.',
  ),
  containers: optional(
    text,
    'A label, as `name=value`. The running containers that have it are the nodes.',
    'A node has the name of its service, or that of its container if the service has several. It keeps its restart policy.',
  ),
  profiles: optional(list(text), 'The Compose profiles to enable (default: `COMPOSE_PROFILES`).'),
  reachesOutside: optional(
    flag,
    'Whether the system may reach other machines, and the containers that a run starts also servers on your own (default: false).',
    'Builds always may, and simulated services never do.',
  ),
  services: optional(
    list(text),
    'The services that are nodes (default: those with the same image, or all running containers).',
    'The default leaves out one-off jobs that other services wait for. Services that are no nodes run too, but get no faults.',
  ),
  jobs: optional(list(text), 'The Compose services that have to end with status 0 before a run begins.'),
  nodes: optional(wholeNumber(1, 31), 'The number of nodes (default: 3).', '`--nodes` overrides it.'),
  quorums: optional(
    text,
    'The quorums of a Paxos system, as a quorum file or as sizes. `5/3/3/4` means 5 nodes, with quorums of 3 in phase 1, 3 in classic rounds and 4 in fast rounds. It replaces `nodes` and `needs`.',
    '`--quorums` overrides it. The settings then have `phase1`, `classic` and `fast` (the sizes), and `quorums` (the content of a quorum file).',
  ),
  quorumModel: optional(
    fields({
      rounds: optional(
        word('owned', 'elected'),
        'Whether each round has one owner, as in Paxos, or is won by a vote, as in Raft and ZooKeeper.',
      ),
      settable: optional(
        word('sizes', 'weights', 'members'),
        'What an operator can set: the size of each quorum, the weights and groups of which a quorum has more than half, or only the members.',
        'With `weights` or `members`, `needs: majority` can take the place of `quorums`.',
      ),
      picks: optional(
        word('threshold', 'most-votes'),
        'Which value a new leader picks after a fast round: one with at least L + F − N votes, or the one with the most votes.',
      ),
      catchesUp: optional(
        flag,
        'Whether a node gets the writes that it has missed by itself, and cannot lead without them, as in Raft and ZooKeeper.',
        'Without it, each step of a change says that every key has to be read or written again.',
      ),
    }),
    'What your software does with its quorums. It decides which quorums are safe, and how `quorum certify` tests and changes them.',
  ),
  changeQuorums: optional(
    word('rolling-restart'),
    'How `--nemesis quorum-change` gives the nodes new quorums: by restarting them one by one.',
    'A Compose file gets them in the variables `phase1`, `classic`, `fast` and `quorums`.',
  ),
  zones: optional(
    text,
    'Groups of nodes that a fault can hit together, such as data centres. Give their sizes (`2,1`) or their members (`a=n1,n2;b=n3`).',
    '`--zones` overrides them.',
  ),
  ports: optional(
    byName(port, '"ports: { raft: 2380 }"', /^[A-Za-z]\w*$/),
    'Names for the ports of a node other than the client port, such as `{ raft: 2380 }`.',
    'A local process gets free ports instead, so use `{port:raft}` and `{address:raft}`, or in a module `namedPorts` and `advertised` of the node.',
  ),
  settings: optional(
    byName(text, '{ sync: always }'),
    'Your own settings, with their defaults. Each is a placeholder, and `--set name=value` changes it.',
    '`--set` refuses other names. A value is plain text, so a placeholder in it stays.',
  ),
  choices: optional(
    byName(either(items(text, 1), word('number')), '{ sync: [always, never] }'),
    'The values that a setting may have (default: any): a list, or `number` for whole numbers from 0.',
  ),
  upgrade: optional(
    byName(text, '{ binary: ./new }'),
    'The settings that change when `--nemesis upgrade` restarts a node, such as `{ binary: ./new }`.',
    'With `compose`, they are variables of the Compose file.',
  ),
  hunt: optional(
    fields({
      settings: optional(
        byName(list(text, 1), '{ batch: [1, 64] }'),
        'The values that a hunt tries for each setting.',
        'The system has to keep its promises with each of them. Other settings are never drawn.',
      ),
      faults: optional(
        list(text),
        'Faults that a hunt uses in addition to its usual ones, such as `power`. The system has to survive them.',
        'A hunt is refused if one of them cannot run in its environment, unless `--nemesis` names the faults.',
      ),
      onlyWith: optional(
        byName(list(text, 1), '{ power: [fsync=always] }'),
        'For a fault, the values of `hunt.settings` that a run needs for it, such as `{ power: [fsync=always] }`.',
      ),
      without: optional(
        list(text),
        'Workloads and faults that a hunt leaves out.',
        "`kill` also removes `stop` and `crash`, `pause` removes `stall`, and `link` removes `connection`. It also takes variants, actions, `first-start` (crashes in a first start) and `baseline-data` (starting on a baseline's data).",
      ),
      nodes: optional(
        list(wholeNumber(1, 31), 1),
        'The cluster sizes for simulated runs with overlapping faults (default: 3, 3, 5, 3, unless the definition fixes the number of nodes).',
        'If the system does not start with one of them, the hunt says so and leaves it out.',
      ),
    }),
    'Changes the settings, faults and workloads from which a hunt chooses its runs.',
  ),
  known: optional(
    items(knownBugSchema),
    'Bugs that are being worked on. Hunts, nightly runs and `retest` show them, but do not fail because of them.',
  ),
  secrets: optional(
    list(textLike(/^[A-Za-z_]\w*$/, 'names of environment variables, such as "PASSWORD"')),
    'Environment variables that nodes and clients get, and that are never stored.',
    'Each is a placeholder, also in base64 as `{NAME|base64}`. The functions of a module find them among the settings.',
    'In a shell command, the placeholder becomes a reference to the variable, so the stored command does not contain the value.',
    'Such a secret is hidden in logs, reports and data. In texts, so are any 8 consecutive characters of it.',
    'The command of `eventually` gets the true responses.',
    'If Ballotproof itself is killed during a Docker run with secrets, that run has no `node.log`.',
  ),
  data: optional(
    list(text),
    'The folders in which a container keeps its state. The faults `power` and `disk` hit them, and a hunt kills no node without a data folder. A folder that the image lacks is created, but in a pod only if the user of the image may do that.',
  ),
  start: optional(
    word('together', 'first-alone'),
    'How a new cluster starts (default: `together`). With `first-alone`, the other nodes start when the first one is ready.',
    'It needs an image.',
  ),
  startSeconds: optional(seconds(1, 3600), 'The time that a node may take to become ready (default: 60).'),
  memoryMegabytes: optional(
    wholeNumber(16, 1_048_576),
    'The memory limit of a node, except in real containers. A node that uses more is killed (default: 4096 in the simulator).',
    'It replaces `mem_limit` of a Compose file. Real processes have no limit without it. A run that passes the limit is `unknown`, unless it has found a violation.',
  ),
  needsFolderSync: optional(
    flag,
    'Whether a new name survives a power failure only after a sync of its folder. It needs the simulator (default: false).',
    'Without it the disk acts like ext4, where a sync of any file also saves all earlier names.',
  ),
  logMegabytes: optional(
    wholeNumber(1, 2000),
    'The size limit for the log of a node, except in real containers. A longer log is cut, and the run cannot be `valid` (default: 256).',
  ),
  needs: optional(
    wholeNumber(1, 31, 'majority'),
    'How many nodes have to be up and connected for the system to serve clients. Without this key, the system need not serve any during a fault. Beside `roles`, it counts the only role, and `majority` also the only one that has several nodes.',
  ),
  load: optional(
    fields({
      concurrency: optional(
        textLike(/^([1-9]\d*n|[1-9][\d_.]*[kK]?)$/, 'a number of clients, such as 10 or 2n'),
        'The number of clients, as for `--concurrency`.',
      ),
      rate: optional(
        textLike(/^(max|[\d.][\d_.e]* *[kK]?(\/s)?)$/, 'operations per second, such as 500, or "max"'),
        'The operations per second, as for `--rate`.',
      ),
      lists: optional(
        fields({
          keysInUse: required(count, 'The number of lists that are in use at the same time.'),
          appendsPerKey: required(count, 'The number of appends after which a new list takes the place of a list.'),
          microsMax: required(count, 'The largest number of reads and appends in one transaction.'),
          scanFraction: optional(fraction, 'The share of transactions that read every list; the others only append.'),
          keys: optional(
            word('even', 'skewed'),
            'How transactions choose their lists (default: `skewed`). With `even`, fewer of them conflict.',
          ),
        }),
        'The shape of the transactions of the workload `append`.',
      ),
    }),
    'The default load. The command line overrides it.',
  ),
  without: optional(
    list(word('cas', 'commit', 'zero', 'renew', 'revoke', 'delete', 'txn', 'compact', 'old-revisions')),
    'What clients must not send: `cas` (compare-and-set), `commit` (of an offset in a log), or `zero` (the value 0). For the workload `leases` it also takes `renew` and `revoke`, and for `ranges` it takes `delete`, `txn`, `compact` and `old-revisions`.',
  ),
  delivery: optional(
    word('exactly-once', 'at-least-once'),
    'What the workload `log` expects. With `at-least-once`, a message may come twice.',
  ),
  promisesRecovery: optional(
    flag,
    'Whether the system promises to recover by itself (default: true if one of the next two keys is set).',
    'A run that does not recover is `invalid` if this is set, and `unknown` otherwise.',
  ),
  failoverSeconds: optional(
    seconds(1, 3600),
    'The time within which the nodes that a fault leaves together take writes again, if they are enough. A run keeps the leader away for longer than this.',
    'Without it, more than 30 seconds make a run `unknown`, and the run gives up 30 seconds after `startSeconds`.',
  ),
  recoverySeconds: optional(
    seconds(1, 3600),
    'The time within which all nodes serve again after the faults have ended.',
    'Without it, more than 20 seconds make a run `unknown`, and the run gives up 30 seconds after `startSeconds`.',
  ),
  agreeSeconds: optional(
    seconds(0.001, 3600),
    'The time that replicas may take to agree. The final reads wait this long (default: no wait).',
    'It begins after the last write and heal. A node may also be empty for a while after a restart. It does not relax a check of linearizability.',
  ),
  maxClockSkew: optional(
    textReadBy(clockSkewMs, '[0-9.][0-9_.]* *[A-Za-zµμ].*', 'time'),
    'The greatest difference between two wall clocks that the system tolerates, such as `50ms`. The true time counts as one of the clocks.',
    'Runs and hunts keep all clocks within it, and mostly go to its very edge. If each clock may be 50 ms from the true time in either direction, write `100ms`.',
    'With `0`, wall clocks are never wrong. Without the key, they jump by any amount.',
  ),
  maxClockDrift: optional(
    textReadBy(clockDrift, '[0-9.]+ *(%|ppm)', 'share'),
    'How much faster one clock may run than another or than the true time, such as `1%` or `200ppm`.',
    'With it, hunts also draw `clock:rate`, which changes the speed of the monotonic clock too.',
  ),
  deduplicates: optional(
    flag,
    'Whether an operation takes effect only once if it is sent again with the same request id.',
    'That holds at whichever nodes it arrives, and they repeat its response. `--resend` and `--pipeline` need it.',
  ),
  alarms: optional(
    logPatterns,
    'Log texts or `/patterns/` which show that a node, or any other service of a Compose file, has detected damage.',
    'A text between slashes is a regular expression, unless it is a path such as `/var/lib/db/`. `/.../i` ignores case. A module may also give a `RegExp`.',
  ),
  allowedAlarms: optional(
    logPatterns,
    'Log lines that are no violation, although they match `alarms` or look like a crash.',
    'They never allow the exit of a node.',
  ),
  allowedExits: optional(
    list(wholeNumber(0, 255)),
    'Exit statuses with which a node ends on purpose. Such an exit is no violation, and the node is started again after 100 ms.',
  ),
  allowedAssertions: optional(list(text), 'The messages of Antithesis assertions that may fail.'),
  leaderLog: optional(
    textLike(/\S/, 'a text, such as "became leader at term"'),
    'The text that a node logs before the term when it wins an election, such as `became leader at term`.',
  ),
};

export const learnerMeaning = 'How a change of the quorums adds a member: first without a vote.';

/** The keys of `members` that are plain data. */
export const memberData: is.Shape = {
  join: optional(
    byName(text, '{ state: existing }'),
    'The settings with which a node starts when it joins as a new member.',
    'With `compose`, they are variables of the Compose file.',
  ),
  startFirst: optional(flag, 'Whether a new member has to start before `add` is sent.'),
};

/** The key `file` of `claims`. */
export const claimsFile: is.Schema = optional(
  textLike(
    /^(?!(.*\/)?\.\.(\/|$))[^{}]*[^{}/]$/,
    `a file in the node's data, without placeholders and "..", such as votes.log`,
  ),
  "The file with the reports: a path in the node's data, or an absolute path in its container (default: the node's log).",
);
