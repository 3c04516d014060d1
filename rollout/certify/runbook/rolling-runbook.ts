import {
  nodeNames,
  nodesOfBoth,
  type QuorumSystem,
  type Settable,
  serverId,
  stoppedWithout,
  type ZooCfg,
  zooKeeperSetting,
} from '#quorums';
import { withAnd } from '#quorums/report';
import { checkVariable, ownCheck, ownStopCheck } from './own-checks.ts';
import { type Runbook, type SettingFile, type StepWords, settingName, shortText } from './runbook.ts';
import { addressVariables, checkFunction, clientWord, deposeFunction, stopCheck } from './zoo-commands.ts';
import { ZooLines } from './zoo-lines.ts';

type Entries = ZooCfg['entries'];

/** A setting on the way. `entries`: its lines, if it is one of ZooKeeper. */
type Station = Readonly<{ system: QuorumSystem; file: SettingFile; entries?: Entries }>;

/** `fileOf`: the name for the quorum file of a step. `changesMembers`: the cluster is asked for each member, and no node restarts. */
type Way = Readonly<{
  today: QuorumSystem;
  settings: readonly QuorumSystem[];
  fileOf: (system: QuorumSystem, place: number) => string;
  changesMembers: boolean;
  settable: Settable;
}>;

const zooCfgHeading =
  '# These lines replace the servers, groups and weights of your zoo.cfg. Only an observer has peerType=observer.';

/** One step for each setting. As in the test of the change, new nodes start first, and those that leave end last. */
export function rollingRunbook(way: Way, words: StepWords): Runbook {
  const { today, settings, fileOf, changesMembers, settable } = way;
  const isZooKeeper = words.kind === 'zoo.cfg' && [today, ...settings].every((one) => zooKeeperSetting(one) !== null);
  const first: Station = { system: today, file: { name: settingName(today, 'today.json') } };
  const plain = settings.map((system, place) => ({
    system,
    file: { name: settingName(system, fileOf(system, place)) },
  }));
  const [start = first, ...stations] = isZooKeeper ? zooStations(way, words) : [first, ...plain];
  const takesMembers = settable === 'members' && !isZooKeeper;
  const argumentOf = ({ system, file }: Station): string => (takesMembers ? nodeNames(system).join() : file.name);
  const commandsOf = (before: Station, after: Station): readonly string[] => {
    if (changesMembers) return memberCommands(before, after);
    if (!isZooKeeper) return restartCommands(before, after, argumentOf(after));
    return zooRestartCommands(before, after, nodesOfBoth(today, settings.at(-1) ?? today));
  };
  const movesNodes = stations.some(({ system }) => nodeNames(system).join() !== nodeNames(today).join());
  const steps = stations.map((after, place) => {
    const before = stations[place - 1] ?? start;
    const undo =
      !changesMembers && (settable === 'sizes' || isZooKeeper)
        ? `roll out ${before.file.name}`
        : actionOf(after, before, way);
    return {
      system: after.system,
      file: after.file,
      action: actionOf(before, after, way),
      commands: commandsOf(before, after),
      waitFor: 'Every node has to serve, and every earlier instance has to be decided and known to all nodes.',
      back: { action: undo, commands: commandsOf(after, before) },
    };
  });
  const given = isZooKeeper ? 'the lines of the file $2' : `the ${takesMembers ? 'members' : 'quorums'} $2`;
  return {
    steps,
    today: start.file,
    notes: isZooKeeper ? zooNotes([start, ...stations], words) : [],
    variables: [
      [/START/, `your script that starts the new node $1 with ${given}`],
      [
        /RESTART/,
        `your script that restarts the node $1 with ${given}${isZooKeeper ? '' : ', and ends when that node serves again'}`,
      ],
      [/STOP/, 'your script that stops the node $1 for good'],
      [/ADD/, 'your script that adds the member $1 to the cluster, and starts it without data'],
      [/REMOVE/, 'your script that removes the member $1 from the cluster, and stops it'],
      checkVariable(takesMembers || changesMembers ? 'members' : 'quorums', movesNodes),
      ...addressVariables,
    ],
  };
}

function zooStations({ today, settings }: Way, words: Extract<StepWords, { kind: 'zoo.cfg' }>): readonly Station[] {
  const lines = new ZooLines(words, today, settings.at(-1) ?? today);
  let before: Entries | null = null;
  return [today, ...settings].map((system, place) => {
    const end = place === 0 ? 'today' : place === settings.length ? 'candidate' : null;
    const all = (end && lines.written(end)) ?? lines.of(system);
    // The weight 1 is the default, so it needs no new line.
    const kept = [...all].filter(
      ([key, value]) => !key.startsWith('weight') || value !== '1' || (before?.has(key) ?? true),
    );
    before = new Map(kept);
    const zooCfg = [zooCfgHeading, ...kept.map((entry) => entry.join('=')), ''].join('\n');
    return { system, entries: before, file: { name: place === 0 ? 'today.cfg' : `step-${place}.cfg`, zooCfg } };
  });
}

function zooNotes(stations: readonly Station[], words: Extract<StepWords, { kind: 'zoo.cfg' }>): readonly string[] {
  const unknown = new Set(stations.flatMap(({ file }) => file.zooCfg?.match(/\$HOST_\d+/g) ?? []));
  return [
    unknown.size > 0 &&
      `The files are for all servers. Replace ${withAnd([...unknown])} in them with the host that the others dial, which is never 0.0.0.0.`,
    words.candidate?.allowsReconfig === true &&
      'Today\'s file does not allow "reconfig", so leave reconfigEnabled off until the last step is done. Or turn it on first, with standaloneEnabled=false for a single server, and ask again with that file.',
  ].filter((note) => note !== false);
}

function actionOf(before: Station, after: Station, { changesMembers, settable }: Way): string {
  const { joining, leaving } = movedNodes(before, after);
  if (changesMembers)
    return [...phrase('add', joining), ...phrase('remove', leaving)].join(', and ') || 'change nothing';
  const [old, next] = [before.entries, after.entries];
  if (old === undefined || next === undefined)
    return [
      ...phrase('add', joining),
      `set ${settingText(after.system, settable)} on all nodes`,
      ...phrase('remove', leaving),
    ].join(', and ');
  const changed = [...next].filter(([key, value]) => old.get(key) !== value).map((entry) => entry.join('='));
  const removed = [...old.keys()].filter((key) => !next.has(key));
  const edits = [...phrase('set', changed), ...phrase('remove', removed)].join(', and ');
  return [
    // A restarted server may need the new one for its quorum.
    ...phrase('start', joining).map((start) => `${start} with the new lines`),
    `${joining.length > 0 ? 'then ' : ''}${edits || 'change nothing'} on all ${leaving.length > 0 ? 'other ' : ''}servers`,
    ...phrase('then stop', leaving),
  ].join(', and ');
}

/** Sizes are named only to an operator who can set them. */
function settingText(system: QuorumSystem, settable: Settable): string {
  const nodes = withAnd(nodeNames(system));
  if (settable === 'members') return `the members ${nodes}`;
  return settable === 'weights' && system.kind === 'cardinality' ? `equal weights for ${nodes}` : shortText(system);
}

/** The names of nodes and of these files need no quotes. */
function restartCommands(before: Station, after: Station, setting: string): readonly string[] {
  const { joining, leaving } = movedNodes(before, after);
  const staying = nodeNames(after.system).filter((node) => !joining.includes(node));
  return [
    ...joining.map((node) => `"$START" ${node} ${setting}`),
    `(for node in ${staying.join(' ')}; do "$RESTART" "$node" ${setting} && "$CHECK" "$node" ${setting} || exit; done)`,
    // The first nodes have to know what was decided while the last ones still had the earlier setting.
    ownCheck(nodeNames(after.system), setting),
    ...leaving.map((node) => `"$STOP" ${node} && ${ownStopCheck(node)}`),
  ];
}

/**
 * A server joins a running ensemble only if a quorum of its own lines already has a leader. So a new server has to serve before the first
 * restart, which may need it for that quorum. If the old servers are no such quorum, it serves only after their restarts.
 */
function zooRestartCommands(before: Station, after: Station, cluster: readonly string[]): readonly string[] {
  const { joining, leaving } = movedNodes(before, after);
  const [old = new Map<string, string>(), next = old] = [before.entries, after.entries];
  const addressOf = (node: string): string => {
    const key = `server.${serverId(node, cluster)}`;
    return next.get(key) ?? old.get(key) ?? '';
  };
  const canJoinFirst = stoppedWithout(after.system, { name: '', nodes: joining }).length === 0;
  const check = (node: string): string => `zk_check ${clientWord(addressOf(node))}`;
  return [
    ...(leaving.length === 0 ? [] : [deposeFunction(before.file.name)]),
    checkFunction(
      next,
      old,
      leaving.map((node) => `zk_depose "$1" ${clientWord(addressOf(node))} ${node}`),
    ),
    ...joining.map((node) => `"$START" ${node} ${after.file.name}`),
    ...(canJoinFirst ? joining.map(check) : []),
    ...nodeNames(after.system)
      .filter((node) => !joining.includes(node))
      .map((node) => `"$RESTART" ${node} ${after.file.name} && ${check(node)}`),
    ...(canJoinFirst ? [] : joining.map(check)),
    ...leaving.flatMap((node) => [`"$STOP" ${node}`, stopCheck(addressOf(node))]),
  ];
}

function memberCommands(before: Station, after: Station): readonly string[] {
  const { joining, leaving } = movedNodes(before, after);
  const members = nodeNames(after.system);
  return [
    ...joining.map((node) => `"$ADD" ${node}`),
    ...leaving.map((node) => `"$REMOVE" ${node} && ${ownStopCheck(node)}`),
    ownCheck(members, members.join()),
  ];
}

function movedNodes(before: Station, after: Station): Readonly<Record<'joining' | 'leaving', readonly string[]>> {
  const [old, next] = [nodeNames(before.system), nodeNames(after.system)];
  return { joining: next.filter((node) => !old.includes(node)), leaving: old.filter((node) => !next.includes(node)) };
}

function phrase(verb: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [`${verb} ${withAnd(items)}`];
}
