import { shellQuoted } from '#foundation';
import {
  nodeNames,
  nodesOfBoth,
  type QuorumSystem,
  reconfigRequest,
  serverId,
  type ZooCfg,
  zooKeeperSetting,
} from '#quorums';
import { withAnd } from '#quorums/report';
import type { ProcedureCommands } from './procedure-runbook.ts';
import type { StepWords } from './runbook.ts';
import { hostOf, wildcardHost, withRole, ZooLines } from './zoo-lines.ts';

type ZooWords = Extract<StepWords, { kind: 'zoo.cfg' }>;

const client = 'zkCli.sh -server "$ZK_SERVERS"';

/** As in https://zookeeper.apache.org/doc/r3.8.0/zookeeperReconfig.html. */
export function reconfigCommands(words: ZooWords, today: QuorumSystem, candidate: QuorumSystem): ProcedureCommands {
  const lines = new ZooLines(words, today, candidate);
  const entriesOf = (system: QuorumSystem): ZooCfg['entries'] => {
    // A file may have groups although they give plain majorities. Its servers keep the addresses that they have today.
    const written = lines.written(system === today ? 'today' : 'candidate');
    const groups = system === today || system === candidate ? written : null;
    const [servers, others] = [true, false].map((isServer) =>
      [...((isServer ? null : groups) ?? lines.of(system))].filter(([key]) => key.startsWith('server.') === isServer),
    );
    // A request has to name the port for clients, which a file may have in another line.
    const whole = servers?.map(([key, value]) => [key, value.includes(';') ? value : `${value};$CLIENT_PORT`] as const);
    return new Map([...(whole ?? []), ...(others ?? [])]);
  };
  const addresses = new Map([...entriesOf(today), ...entriesOf(candidate)]);
  return {
    of: (step, before) => {
      if (step.kind === 'reconfigure') {
        const request = Object.entries(reconfigRequest(entriesOf(before), entriesOf(step.after)));
        const options = request.flatMap(([option, list]) => (list === '' ? [] : ` -${option} ${list}`));
        return [withLogin(`reconfig${options.join('')}`)];
      }
      const { node, kind } = step;
      if (kind === 'stop') return [`${withLogin('create -e -s /reconfig-')} && "$STOP" ${node}`];
      const key = `server.${serverId(node, nodesOfBoth(today, candidate))}`;
      const address = addresses.get(key) ?? '';
      return [
        `${client} config | grep -E '^(server|group|weight)' >${node}.cfg`,
        // As an observer it cannot form a quorum with other new servers. It still gets the role that the request gives it.
        `echo ${shellWord(`${key}=${withRole(address, true)}`)} >>${node}.cfg && "$START" ${node} ${node}.cfg`,
        `timeout 600 sh -c 'until zkCli.sh -server "$0" config; do sleep 1; done' ${shellWord(clientAddress(address))}`,
      ];
    },
    notes: notesOf(words, candidate),
    variables: [
      [/ZK_SERVERS/, 'HOST:PORT for clients of the servers that stay, with commas'],
      [/ZK_LOGIN/, 'USER:PASSWORD with the right to write /zookeeper/config'],
      [/HOST_\d+/, 'the hosts of these servers, as the others dial them'],
      [/CLIENT_PORT/, 'the clientPort of the servers'],
      [
        /START/,
        'your script that starts the server $1 without data, with reconfigEnabled=true and the lines of the file $2',
      ],
      [/STOP/, 'your script that stops the server $1 for good'],
    ],
  };
}

function notesOf({ today, candidate }: ZooWords, quorums: QuorumSystem): readonly string[] {
  const moved = [...(candidate?.entries ?? [])].flatMap(([key, value]) => {
    const old = key.startsWith('server.') ? today?.entries.get(key) : undefined;
    const [one, other] = [old ?? value, value].map((address) => address.replaceAll(/:(?:observer|participant)/gi, ''));
    return one === other ? [] : key;
  });
  const observers = zooKeeperSetting(quorums)?.servers.filter(({ isObserver }) => isObserver) ?? [];
  return [
    'Never edit the dynamic file of a running server, because ZooKeeper writes it.',
    candidate?.allowsReconfig === false &&
      'The new file does not allow "reconfig", which needs reconfigEnabled=true, and standaloneEnabled=false for a single server. Keep that on until the last step is done.',
    moved.length > 0 && `These steps keep today's address of ${withAnd(moved)}. Give a new machine a new number.`,
    nodeNames(quorums).length - observers.length === 1 &&
      today?.mayStandAlone === true &&
      'ZooKeeper refuses a single voter until all servers were restarted with standaloneEnabled=false.',
  ].filter((note) => note !== false);
}

/** The login has to be in the same session, and stays out of the list of processes. */
function withLogin(command: string): string {
  return String.raw`printf '%s\n' "addauth digest $ZK_LOGIN" ${shellWord(command)} | ${client}`;
}

function clientAddress(address: string): string {
  const [, own = ''] = address.split(';');
  const hasHost = own.includes(':') && own.search(wildcardHost) < 0;
  return hasHost ? own : `${hostOf(address)}:${own.split(':').at(-1)}`;
}

/** One word, in which the shell fills in only the variables for what no file says. */
function shellWord(text: string): string {
  const parts = text.split(/\$(HOST_\d+|CLIENT_PORT)/);
  return parts.map((part, place) => (place % 2 === 1 ? `"\${${part}:?}"` : part && shellQuoted(part))).join('');
}
