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
import {
  addressVariables,
  askFunction,
  checkFunction,
  clientWord,
  loginCheck,
  servesCheck,
  shellWord,
  stopCheck,
} from './zoo-commands.ts';
import { withRole, ZooLines } from './zoo-lines.ts';

type ZooWords = Extract<StepWords, { kind: 'zoo.cfg' }>;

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
      const check = checkFunction(entriesOf(step.after), addresses);
      if (step.kind === 'reconfigure') {
        const request = Object.entries(reconfigRequest(entriesOf(before), entriesOf(step.after)));
        const options = request.flatMap(([option, list]) => (list === '' ? [] : ` -${option} ${list}`));
        const ask = `zk_ask ${shellWord(`reconfig${options.join('')}`)} 'Committed new configuration'`;
        return [askFunction, check, ask, 'zk_check "$ZK_SERVERS"'];
      }
      const { node, kind } = step;
      const key = `server.${serverId(node, nodesOfBoth(today, candidate))}`;
      const address = addresses.get(key) ?? '';
      if (kind === 'stop')
        return [
          askFunction,
          check,
          // A server that still votes must not stop.
          `zk_check "$ZK_SERVERS" && zk_ask 'create -e -s /reconfig-' 'Created /reconfig-' && "$STOP" ${node}`,
          stopCheck(address),
        ];
      return [
        askFunction,
        loginCheck,
        `zkCli.sh -server "$ZK_SERVERS" config | grep -E '^(server|group|weight)' >${node}.cfg`,
        // As an observer it cannot form a quorum with other new servers. It still gets the role that the request gives it.
        `echo ${shellWord(`${key}=${withRole(address, true)}`)} >>${node}.cfg && "$START" ${node} ${node}.cfg`,
        servesCheck(clientWord(address)),
      ];
    },
    notes: notesOf(words, candidate),
    variables: [
      [/ZK_SERVERS/, 'HOST:PORT for clients of the servers that stay, with commas'],
      [/ZK_LOGIN/, 'USER:PASSWORD with the right to write /zookeeper/config, or any text if no login is needed'],
      ...addressVariables,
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
