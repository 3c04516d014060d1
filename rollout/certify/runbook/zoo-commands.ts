import { shellQuoted } from '#foundation';
import type { ZooCfg } from '#quorums';
import { hostOf, wildcardHost } from './zoo-lines.ts';

type Entries = ZooCfg['entries'];

/** A new server may have to fetch a large snapshot. */
const servesWithinSeconds = 600;
const stopsWithinSeconds = 30;

/** The variables that stand for what no file says. */
export const addressVariables: readonly (readonly [RegExp, string])[] = [
  [/HOST_\d+/, 'the hosts of these servers, as the others dial them'],
  [/CLIENT_PORT/, 'the clientPort of the servers'],
];

/**
 * Defines `zk_ask COMMAND ANSWER`. The login has to be in the same session, and stays out of the list of processes. zkCli.sh then ends with
 * status 0 even after a refusal, so only its words count.
 */
export const askFunction: string = [
  String.raw`zk_ask() { said=$(printf '%s\n' "addauth digest $ZK_LOGIN" "$1" | zkCli.sh -server "$ZK_SERVERS" 2>&1)`,
  '  grep -F "$2" <<<"$said" || ! tail -n 5 <<<"$said"; }',
].join('\n');

/** ZooKeeper checks the right to write before the version. That version is never reached, so the request changes nothing. */
export const loginCheck: string = [
  '# Tests the login: the request names a wrong version, and so changes nothing.',
  "zk_ask 'set -v 2147483647 /zookeeper/config x' 'version No is not valid'",
].join('\n');

/** Waits until one of `servers` serves, and leaves its answer in `$config`. A server serves only when it has caught up with a leader. */
export function servesCheck(servers: string, meanwhile: readonly string[] = []): string {
  return waited(`config=$(zkCli.sh -server ${servers} config)`, servesWithinSeconds, meanwhile);
}

/** Defines `zk_check SERVERS`, which fails unless they serve with the roles, groups and weights of `wanted`. `other`: those of before. `meanwhile`: commands to repeat while it waits. */
export function checkFunction(wanted: Entries, other: Entries, meanwhile: readonly string[] = []): string {
  const hasGroups = [...wanted.keys(), ...other.keys()].some((key) => !key.startsWith('server.'));
  const facts = [...wanted].flatMap(factsOf).toSorted().join(' ');
  // A single server may run standalone, and then reports nothing.
  const isWanted = wanted.size === 1 ? `"\${found:-${facts}}"` : '"$found"';
  return [
    `zk_check() { ${servesCheck('"$1"', meanwhile)}`,
    `  found=$(awk -F'[.=:]' '/^server/ { print $2 "=" (/:observer/ ? "observer" : "voter") }`,
    ...(hasGroups
      ? [
          '    /^group/ { for (i = 3; i <= NF; i++) print $i "=group" $2 }',
          '    /^weight/ && $3 != 1 { print $2 "=weight" $3 }',
        ]
      : []),
    `    ' <<<"$config" | LC_ALL=C sort | xargs) && echo "$1 reports: $found" &&`,
    `  [ ${isWanted} = '${facts}' ]; }`,
  ].join('\n');
}

/**
 * Defines `zk_depose SERVER LEAVING NODE`. It restarts NODE with `file` if that leads at the address LEAVING while SERVER waits for a leader.
 * Every server answers `srvr`, whatever its list of allowed words says.
 */
export function deposeFunction(file: string): string {
  return [
    '# A restarted server cannot follow a leader that its lines do not name, so such a leader is restarted.',
    'zk_state() (host=${1%:*}; exec 3<>"/dev/tcp/${host//[][]/}/${1##*:}" && echo srvr >&3 && cat <&3) &&',
    `zk_depose() { [[ $(zk_state "$1") != *'not currently serving'* || $(zk_state "$2") != *'Mode: leader'* ]] ||`,
    `  "$RESTART" "$3" ${file}; }`,
  ].join('\n');
}

/** Waits until the port for clients of the server with this line of a `zoo.cfg` is closed. */
export function stopCheck(address: string): string {
  const path = clientOf(address).replace(/^\[?(.*?)\]?:([^:]*)$/, '/dev/tcp/$1/$2');
  return waited(`! (: <${shellWord(path)}) 2>/dev/null`, stopsWithinSeconds);
}

/** HOST:PORT for clients of the server with this line of a `zoo.cfg`, as a word for the shell. */
export function clientWord(address: string): string {
  return shellWord(clientOf(address));
}

/** One word, in which the shell fills in only the variables for what no file says. */
export function shellWord(text: string): string {
  const parts = text.split(/\$(HOST_\d+|CLIENT_PORT)/);
  return parts.map((part, place) => (place % 2 === 1 ? `"\${${part}}"` : part && shellQuoted(part))).join('');
}

function clientOf(address: string): string {
  const [, own = '$CLIENT_PORT'] = address.split(';');
  const hasHost = own.includes(':') && own.search(wildcardHost) < 0;
  return hasHost ? own : `${hostOf(address)}:${own.split(':').at(-1)}`;
}

/** What `zk_check` makes of a line. ZooKeeper reports addresses in its own spelling, and the members of a group in its own order. */
function factsOf([key, value]: readonly [string, string]): readonly string[] {
  const [kind, id] = [key.split('.')[0], Number(key.split('.')[1])];
  if (kind === 'server') return [`${id}=${/:observer/i.test(value) ? 'observer' : 'voter'}`];
  if (kind === 'group') return value.split(':').map((member) => `${Number(member)}=group${id}`);
  return Number(value) === 1 ? [] : [`${id}=weight${Number(value)}`];
}

/** At the deadline, `exit` ends the subshell of the step. */
function waited(condition: string, seconds: number, meanwhile: readonly string[] = []): string {
  return `SECONDS=0 && until ${condition}; do ${[`((SECONDS < ${seconds}))`, ...meanwhile, 'sleep 1'].join(' && ')} || exit; done`;
}
