import { checkHistory, type Op } from '#checker';
import type { Cluster, Completion, Generator, PlannedOp } from '#interfaces';
import { equalNodes, type NemesisEvent, type PlayedScene, performSchedule } from '#nemesis';
import { cardinalityFamily, parseSetting, withFrontNodes } from '#quorums';
import { SceneRequests } from '#workloads';
import { ModelNetwork, type Transport } from './model-network.ts';
import { type Mistake, ModelNode, type ModelSetting, type Protocol } from './model-paxos.ts';

/** `count`: of the scenes, which end at a wrong answer unless it `goesOn`. `frontNodes`: how many nodes only propose (default: none). */
type Staged = Readonly<{
  count: number;
  goesOn?: boolean;
  setting: string;
  /** The second setting of scenes on mixed nodes. */
  changeTo?: string;
  transport?: Transport;
  hasCas?: boolean;
  frontNodes?: number;
  seed?: number;
  /** Further settings of the window. */
}>;

export type Play = Staged & Readonly<{ protocol: Protocol; mistake: Mistake | null }>;

/** `leads` absent: its store has no leader. */
export type Model = Readonly<{
  leads?: boolean;
  restart(ending: 'kill' | 'power'): void;
  perform(op: PlannedOp, answer: (completion: Completion) => void): void;
}>;

/** The parts of a cluster that each of its nodes gets. `nodes` is filled later. */
export type ModelParts<Node> = Pick<ModelSetting, 'acceptors' | 'sizes'> &
  Readonly<{ network: ModelNetwork; nodes: ReadonlyMap<string, Node> }>;

type Played<Node> = Readonly<{ verdict: string; scenes: readonly PlayedScene[]; nodes: ReadonlyMap<string, Node> }>;

const noOps: Generator = { next: () => ({ kind: 'pending', untilNs: null, generator: noOps }), update: () => noOps };

/** Plays drawn scenes on model nodes without a leader. */
export function playScenes({ protocol, mistake, ...staged }: Play): Promise<Played<ModelNode>> {
  return playOn<ModelNode>(
    (name, { network, nodes, ...rest }) => new ModelNode(name, { ...rest, protocol, mistake }, network, nodes),
    staged,
  );
}

/** Plays drawn scenes on the nodes that `make` makes. `verdict`: on what the clients saw. */
export async function playOn<Node extends Model>(
  make: (name: string, parts: ModelParts<Node>) => Node,
  play: Staged,
): Promise<Played<Node>> {
  const { count, goesOn = false, transport = 'tcp', hasCas = true, frontNodes = 0, seed = 1 } = play;
  const sizes = parseSetting(play.setting);
  const named = (letter: string, length: number) => Array.from({ length }, (_, place) => `${letter}${place + 1}`);
  const acceptors = named('n', sizes.nodes);
  const nodes = [...named('p', frontNodes), ...acceptors];
  const quorums = withFrontNodes(cardinalityFamily(sizes), frontNodes);
  const network = new ModelNetwork(transport, seed);
  const models = new Map<string, Node>();
  const own = new Map(nodes.map((node) => [node, { ...sizes, fast: sizes.fast ?? 0 }]));
  for (const [node, sizes] of own) models.set(node, make(node, { acceptors, sizes, network, nodes: models }));
  network.onQuorums = (node, next) =>
    Object.assign(own.get(node) ?? {}, next, next.kind === 'cardinality' && { fast: next.fast ?? 0 });
  const systemOf = (text: string) => ({ kind: 'cardinality', ...parseSetting(text) }) as const;
  network.onKill = (node, ending) => models.get(node)?.restart(ending);
  const isLeaderless = [...models.values()].every(({ leads }) => leads === undefined);

  const clients = new SceneRequests({ register: { hasCas }, homeOf: () => '', wake: () => {} });
  const generator = clients.around(noOps);
  const ops: Op[] = [];
  const context = () => ({ nowNs: network.nowNs(), free: [ops.length], rng: network.rng });
  const record = ({ process, f, key = '', node = '' }: PlannedOp, type: Op['type'], value: unknown): void => {
    const op = { index: ops.length, timeNs: network.nowNs(), process, type, f, key, node, value };
    ops.push(op);
    generator.update(op, context());
  };
  const begin = (op: PlannedOp): void => {
    const node = op.node ?? '';
    let isOpen = true;
    const end = (completion: Completion): void => {
      const type = ({ ok: 'ok', rejected: 'fail', indefinite: 'info' } as const)[completion.kind];
      if (isOpen) record(op, type, completion.kind === 'ok' ? completion.value : op.value);
      isOpen = false;
    };
    record(op, 'invoke', op.value);
    network.timer(node, 3, () => models.get(node)?.perform(op, (answer) => network.after(3, () => end(answer))));
    network.after(isLeaderless ? 2000 : 5000, () => end({ kind: 'indefinite', error: 'timeout', sent: true }));
  };
  network.onEvent = () => {
    for (let next = generator.next(context()); next.kind === 'op'; next = generator.next(context())) begin(next.op);
  };

  const scenes: PlayedScene[] = [];
  const draws = {
    seed,
    count,
    ending: isLeaderless ? 'kill' : 'power',
    goesOn,
    ...(play.changeTo !== undefined && {
      mixed: { from: systemOf(play.setting), to: systemOf(play.changeTo), members: nodes },
    }),
  } as const;
  const plan = {
    on: 'quorums',
    choice: { variant: 'scenes' },
    order: nodes,
    isLeaderless,
    scenes: draws,
  } as const;
  const status = async (node: string) => ({ leads: models.get(node)?.leads });
  const cluster = {
    ...equalNodes(nodes),
    clock: network,
    faults: network,
    gate: network.gate,
    status,
    unexpectedExits: () => [],
  };
  await network.during(() =>
    performSchedule({
      schedule: [{ atMs: 0, healAfterMs: 0, plan }],
      cluster: cluster as unknown as Cluster,
      quorums,
      recorder: {
        record: (line) => {
          const event = line.value as NemesisEvent;
          if (event.phase === 'scene') scenes.push(event.played);
          return { ...line, index: 0, timeNs: 0 };
        },
      },
      sceneClients: clients,
      signal: new AbortController().signal,
    }),
  );
  const { kind: verdict } = checkHistory(ops, { model: 'register', nilReads: 'value' });
  return { verdict, scenes, nodes: models };
}
