import type { MixedSettings, MixedSide } from './mixed-settings.ts';
import type { SceneRequest, Trouble } from './scene-policy.ts';

/**
 * A few operations on a fresh key, and the way of their messages. Plain data. `leader`: the node that leads at its beginning; if another
 * one does, the two swap their parts. Absent: the nodes have no leader. `changed`: the nodes that run with the quorums of `--change-to`.
 */
export type Scene = Readonly<{ leader?: string; changed?: readonly string[]; steps: readonly SceneStep[] }>;

/** The scenes of one window. Plain data. */
export type SceneDraws = Readonly<{
  seed: number;
  count: number;
  /** The harshest way in which a node may end. Null: the nodes keep no data, and are not restarted. */
  ending: 'kill' | 'power' | null;
  /** The troubles that are drawn, and whether all scenes or none aim at fast rounds. Absent: all kinds of scenes come, also elections, and most go to the rules with the least evidence. */
  troubles?: readonly Trouble[];
  isFast?: boolean;
  /** The nodes have two settings, and each drawn scene hands a write from one to the other. Absent: they have one. */
  mixed?: MixedSettings;
  /** These are played by turns, in place of drawn ones. */
  listed?: readonly Scene[];
  /** Whether further scenes follow one with a wrong answer (default: false). */
  goesOn?: boolean;
}>;

/**
 * - `free`: all held messages arrive, and each of the nodes gets the request while nothing is held.
 * - `kill`, `power`: the nodes end, and start again at once. A power failure that `tears` comes while no message is held, and may keep
 *   any part of the unsynced writes. Otherwise it keeps none.
 * - `cut-off`: the others go on without these nodes, until those send something, as a candidate does. With `until`, it waits only
 *   for the nodes named there.
 * - `alone`: all other nodes are paused, so that these try ever higher rounds.
 */
export type SceneStep =
  | Turn
  | Election
  | Readonly<{ kind: 'free'; nodes: readonly string[]; request: SceneRequest }>
  | Readonly<{
      kind: 'kill' | 'power' | 'cut-off' | 'alone';
      nodes: readonly string[];
      tears?: boolean;
      until?: readonly string[];
    }>;

/**
 * Each group talks only within itself until it has a leader. With several groups, these have to be new
 * leaders. A winner swaps its part with the first node of its group. `writes`: it gets a write as soon as it leads (default: false).
 */
export type Election = Readonly<{ kind: 'elect'; groups: readonly (readonly string[])[]; writes?: boolean }>;

/** One node talks to the others, wave by wave. All other messages are held. */
export type Turn = Readonly<{
  kind: 'turn';
  node: string;
  /** `lead`: the turn lasts until the node leads. `resume`: it gets no request, and goes on with its held messages. */
  request: SceneRequest | 'lead' | 'resume';
  /** The leader through which the request goes. It talks freely to `node`, and its messages belong to the waves too. */
  via?: string;
  /** The first round trip, the second, and so on. The last one is repeated, and a node that is refused begins again with the first. */
  waves: readonly Wave[];
  /** Whether the turn ends after the last wave, and leaves its request open (default: false). */
  stops?: boolean;
}>;

/** The messages that a node sends together, and their answers. */
export type Wave = Readonly<{
  /** One of these nodes after the other gets the messages and answers, until the sender goes on. So it never hears more than it waits for. */
  to: readonly string[];
  /** These nodes get the messages too, but their answers are held. */
  unheard?: readonly string[];
  /** Before all that, the earlier messages between the sender and these nodes arrive. Datagrams do so even if they have arrived before. */
  late?: readonly string[];
  /** Whether each datagram arrives twice (default: false). */
  twice?: boolean;
  /** Whether the datagrams of the turn pass while older ones stay held. Without a leader they always do (default: false). */
  overtakes?: boolean;
  /** These nodes of `to` lose their power as soon as they have answered, once in a turn. */
  failing?: readonly string[];
}>;

/** What was seen of a scene. `steps` has one entry for each step of `scene` that was played. */
export type PlayedScene = Readonly<{
  /** With the true names of the nodes. */
  scene: Scene;
  /** The quorums of the `changed` nodes (`to`) and of the others, as text. Absent: the nodes have one setting. */
  quorums?: Readonly<Record<MixedSide, string>>;
  /** Null: the workload has no registers, and chooses its own operations. */
  key: string | null;
  steps: readonly PlayedStep[];
  /** Whether the answers that the clients had at its end were not linearizable. Only the check of the whole history gives a verdict. */
  isViolated: boolean;
}>;

export type PlayedStep = Readonly<{
  /** The time of the history at which it began. */
  atMs: number;
  /** Of a request when its step ended: `open` has no answer yet, and `failed` none that says it succeeded. Of a fault: `ok` if it took effect. */
  outcome: 'ok' | 'failed' | 'open';
  /** Only a turn has them. */
  waves?: readonly PlayedWave[];
  /** Whether the waves were not enough, so that the nodes of the turn talked freely in the end (default: false). */
  hasTalked?: boolean;
  /** Only of a `cut-off` with `until`: whether one of the other nodes led at its end. */
  isLed?: boolean;
}>;

export type PlayedWave = Readonly<{
  /** The round trips that had succeeded just before it. It is 0 again after a refusal or a timeout. */
  trip: number;
  /** The nodes that got messages, and those whose answers arrived, in that order. */
  reached: readonly string[];
  heard: readonly string[];
  /** Whether the sender then went on: with new messages, an answer to its client, or as the leader. */
  goesOn: boolean;
  /** The nodes from which answers to earlier waves arrived, and the nodes that got messages of earlier waves. Absent: none. */
  lateFrom?: readonly string[];
  lateTo?: readonly string[];
  /** How many answers arrived twice. Absent: none. */
  copies?: number;
  /** The nodes that lost their power after their answer. Absent: none. */
  failed?: readonly string[];
}>;

/** The same scene, in which each node has the name that `nameOf` gives it. */
export function renamedScene({ leader, changed, steps }: Scene, nameOf: (node: string) => string): Scene {
  const renamedWave = ({ to, unheard, late, failing, ...rest }: Wave): Wave => ({
    to: to.map(nameOf),
    ...(unheard !== undefined && { unheard: unheard.map(nameOf) }),
    ...(late !== undefined && { late: late.map(nameOf) }),
    ...(failing !== undefined && { failing: failing.map(nameOf) }),
    ...rest,
  });
  const renamedStep = (step: SceneStep): SceneStep => {
    if (step.kind === 'elect') return { ...step, groups: step.groups.map((group) => group.map(nameOf)) };
    if (step.kind !== 'turn')
      return {
        ...step,
        nodes: step.nodes.map(nameOf),
        ...(step.kind === 'cut-off' && step.until !== undefined && { until: step.until.map(nameOf) }),
      };
    const { node, via, waves } = step;
    return {
      ...step,
      node: nameOf(node),
      ...(via !== undefined && { via: nameOf(via) }),
      waves: waves.map(renamedWave),
    };
  };
  return {
    ...(leader !== undefined && { leader: nameOf(leader) }),
    ...(changed !== undefined && { changed: changed.map(nameOf) }),
    steps: steps.map(renamedStep),
  };
}

/** The same scene, in which two nodes have swapped their parts. */
export function swappedScene(scene: Scene, one: string, other: string): Scene {
  return renamedScene(scene, (node) => (node === one ? other : node === other ? one : node));
}
