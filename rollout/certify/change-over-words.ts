import { quorumsArgument, zooCfgNamed } from '#definitions';
import { nodeNames, nodesOfBoth, type QuorumSystem, systemText, type ZooCfg, zooKeeperSetting } from '#quorums';
import { withAnd } from '#quorums/report';

type Entries = ZooCfg['entries'];

/** How an operator sets a step. For ZooKeeper, the two ends have the entries of their `zoo.cfg`, or none if they were named in another way. */
export type StepWords =
  | Readonly<{ kind: 'quorums' | 'etcdctl' }>
  | Readonly<{ kind: 'zoo.cfg'; today: Entries | null; candidate: Entries | null }>;

/** The words that fit `--system`, and the new and the old quorums as the user named them. @throws UsageError */
export function stepWords(
  system: string | undefined,
  named: readonly [candidate: string | undefined, today: string | undefined],
): StepWords {
  if (system === 'etcd') return { kind: 'etcdctl' };
  const [candidate = null, today = null] = named.map((one) => zooCfgNamed(one)?.entries);
  return system === 'zookeeper' || candidate || today ? { kind: 'zoo.cfg', today, candidate } : { kind: 'quorums' };
}

/** `action`: what to do after the step before. `zooCfg`: the servers, groups and weights that result. */
export type WordedStep = Readonly<{ system: QuorumSystem; action: string; zooCfg?: string }>;

/** Each step as it is set. */
export function wordedSteps(
  today: QuorumSystem,
  steps: readonly QuorumSystem[],
  words: StepWords,
): readonly WordedStep[] {
  if (words.kind === 'zoo.cfg' && [today, ...steps].every((step) => zooKeeperSetting(step) !== null))
    return zooKeeperSteps(today, steps, words);
  return steps.map((system, place) => {
    const { joining, leaving } = movedNodes(steps[place - 1] ?? today, system);
    const actions =
      words.kind === 'etcdctl'
        ? [
            ...joining.map(
              (node) =>
                `etcdctl member add ${node} --peer-urls=URL, then start ${node} with --initial-cluster-state=existing`,
            ),
            ...leaving.map((node) => `etcdctl member remove ID, with the ID of ${node} from "etcdctl member list"`),
          ]
        : [...phrase('add', joining), `set ${shortText(system)} on all nodes`, ...phrase('remove', leaving)];
    return { system, action: actions.join(', and ') || 'change nothing' };
  });
}

/** Sizes as they are typed, and other quorums as they are printed. */
export function shortText(system: QuorumSystem): string {
  return system.kind === 'cardinality' ? quorumsArgument(system) : systemText(system);
}

const zooCfgHeading =
  '# These lines replace the servers, groups and weights of your zoo.cfg. Only an observer has peerType=observer.';

function zooKeeperSteps(
  today: QuorumSystem,
  steps: readonly QuorumSystem[],
  words: Extract<StepWords, { kind: 'zoo.cfg' }>,
): readonly WordedStep[] {
  const cluster = nodesOfBoth(today, steps.at(-1) ?? today);
  const entriesOf = (system: QuorumSystem): Entries => {
    const { servers = [], lines = [] } = zooKeeperSetting(system, cluster) ?? {};
    const addressed = servers.map(({ node, id, isObserver }) => {
      const key = `server.${id}`;
      return [key, withRole(words.today?.get(key) ?? words.candidate?.get(key) ?? `${node}:2888:3888`, isObserver)];
    });
    return new Map(
      [...addressed, ...lines.map((line) => line.split('='))].map(([key = '', value = '']) => [key, value]),
    );
  };
  let before = words.today ?? entriesOf(today);
  return steps.map((system, place) => {
    const all = (place === steps.length - 1 ? words.candidate : null) ?? entriesOf(system);
    // The weight 1 is the default, so it needs no new line.
    const entries = [...all].filter(([key, value]) => !key.startsWith('weight') || value !== '1' || before.has(key));
    const changed = entries.filter(([key, value]) => before.get(key) !== value).map((entry) => entry.join('='));
    const removed = [...before.keys()].filter((key) => !all.has(key));
    before = new Map(entries);
    const edits = [...phrase('set', changed), ...phrase('remove', removed)].join(', and ');
    const zooCfg = [zooCfgHeading, ...entries.map((entry) => entry.join('=')), ''].join('\n');
    const { joining, leaving } = movedNodes(steps[place - 1] ?? today, system);
    const actions = [
      // A restarted server may need the new one for its quorum.
      ...phrase('start', joining).map((start) => `${start} with the new lines`),
      `${joining.length > 0 ? 'then ' : ''}${edits || 'change nothing'} on all ${leaving.length > 0 ? 'other ' : ''}servers`,
      ...phrase('then stop', leaving),
    ];
    return { system, action: actions.join(', and '), zooCfg };
  });
}

function movedNodes(
  before: QuorumSystem,
  after: QuorumSystem,
): Readonly<Record<'joining' | 'leaving', readonly string[]>> {
  return {
    joining: nodeNames(after).filter((node) => !nodeNames(before).includes(node)),
    leaving: nodeNames(before).filter((node) => !nodeNames(after).includes(node)),
  };
}

function withRole(address: string, isObserver: boolean): string {
  if (!isObserver) return address.replaceAll(/:observer/gi, '');
  return /:observer/i.test(address)
    ? address
    : address.replaceAll(/:participant/gi, '').replace(/:*(?=;|$)/, ':observer');
}

function phrase(verb: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : [`${verb} ${withAnd(items)}`];
}
