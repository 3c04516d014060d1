/** The steps of a scene as a test file has them, such as `{ write: n1, waves: [n2 n3, nobody], stops: true }`. */
import { UsageError } from '#foundation';
import { is } from '#harness/plan';
import type { SceneStep, Wave } from '#nemesis';

export type WrittenSceneStep = Optional<
  Record<(typeof verbs)[number] | 'via' | 'until', string> & {
    waves: readonly (string | WrittenWave)[];
    stops: boolean;
    tears: boolean;
    writes: boolean;
  }
>;

type WrittenWave = Optional<
  Record<'to' | (typeof waveLists)[number], string> & Record<(typeof waveFlags)[number], boolean>
>;

export type Optional<Fields> = { readonly [Key in keyof Fields]?: Fields[Key] | undefined };

/** `clientNodes`: the nodes that serve clients. */
export type SceneCast = Readonly<{ nodes: readonly string[]; clientNodes: readonly string[]; hasLeader: boolean }>;

const verbs = ['read', 'write', 'cas', 'lead', 'resume', 'kill', 'power', 'cut-off', 'alone', 'elect'] as const;
const waveLists = ['unheard', 'late', 'failing'] as const;
const waveFlags = ['twice', 'overtakes'] as const;
const nobody = 'nobody';

const wave = is.fields({
  to: is.optional(is.text, 'These nodes get the messages and answer, one after the other, until the sender goes on.'),
  unheard: is.optional(is.text, 'These nodes get the messages too, but their responses are held.'),
  late: is.optional(is.text, 'The earlier messages between the sender and these nodes arrive first.'),
  twice: is.optional(is.flag, 'Each datagram arrives twice.'),
  overtakes: is.optional(is.flag, 'With a leader: the datagrams of this step pass, and older ones stay held.'),
  failing: is.optional(is.text, 'These nodes of `to` lose their power as soon as they have answered.'),
});

export const sceneStepSchema: is.Schema<WrittenSceneStep> = is.fields({
  read: is.optional(is.text, 'The node that gets a read.'),
  write: is.optional(is.text, 'The node that gets a write of a new value.'),
  cas: is.optional(is.text, 'The node that gets a cas from the last value that a client has seen.'),
  lead: is.optional(is.text, 'The node that tries to become the leader.'),
  resume: is.optional(is.text, 'The node that goes on with its held messages.'),
  kill: is.optional(is.text, 'The nodes that are killed and start again.'),
  power: is.optional(is.text, 'The nodes that lose their power and start again.'),
  'cut-off': is.optional(is.text, 'The nodes that are cut off until they send something, as a candidate does.'),
  until: is.optional(is.text, 'With `cut-off`: only these of its nodes have to send something.'),
  alone: is.optional(is.text, 'The nodes that run while all others are paused.'),
  elect: is.optional(is.text, 'Groups that are cut off until each has a leader, such as `n1 n2 / n3 n4`.'),
  writes: is.optional(is.flag, 'With `elect`: each winner gets a write at once.'),
  tears: is.optional(is.flag, 'With `power`: no message is held, and any part of the unsynced writes may survive.'),
  via: is.optional(is.text, 'The leader through which the request goes.'),
  waves: is.optional(is.items(is.either(is.text, wave), 1), 'Whom each round trip reaches, such as `[n2 n3, nobody]`.'),
  stops: is.optional(is.flag, 'The step ends after its last wave, and leaves the request open.'),
});

/** Pure. @throws UsageError */
export function readSceneStep(written: WrittenSceneStep, cast: SceneCast): SceneStep {
  const [verb, ...more] = verbs.filter((one) => written[one] !== undefined);
  if (verb === undefined || more.length > 0)
    throw new UsageError(`a step of a message schedule has exactly one of the keys ${verbs.join(', ')}.`);
  const { via, waves, stops, tears, until } = written;
  if (until !== undefined && verb !== 'cut-off') throw new UsageError('only "cut-off" takes "until"; remove it.');
  if (tears !== undefined && verb !== 'power') throw new UsageError('only "power" takes "tears"; remove it.');
  if (verb === 'elect') return readElection(written, cast);
  if (written.writes !== undefined) throw new UsageError('only "elect" takes "writes"; remove it.');
  const isFault = verb === 'kill' || verb === 'power' || verb === 'cut-off' || verb === 'alone';
  const possible = isFault || verb === 'resume' ? cast.nodes : cast.clientNodes;
  const nodes = namedNodes(written[verb], possible);
  if (nodes.length === 0) throw new UsageError(`"${verb}" needs a node; name one.`);
  if (!cast.hasLeader && (verb === 'lead' || via !== undefined))
    throw new UsageError('"lead" and "via" need a definition with "leader".');
  if (isFault) {
    const details = {
      ...(tears === true && { tears }),
      ...(until !== undefined && { until: namedNodes(until, nodes) }),
    };
    if ((waves ?? via ?? stops) === undefined) return { kind: verb, nodes, ...details };
    throw new UsageError(`"${verb}" takes no other key; remove them.`);
  }
  if (waves === undefined) {
    if (verb !== 'lead' && verb !== 'resume' && (via ?? stops) === undefined)
      return { kind: 'free', nodes, request: verb };
    throw new UsageError('"lead", "resume", "via" and "stops" need "waves"; add them.');
  }
  const node = oneNode(nodes.join(' '), possible);
  const others = cast.nodes.filter((other) => other !== node);
  return {
    kind: 'turn',
    node,
    request: verb,
    ...(via !== undefined && { via: oneNode(via, cast.clientNodes) }),
    waves: waves.map((one) => readWave(typeof one === 'string' ? { to: one } : one, others)),
    ...(stops === true && { stops }),
  };
}

/** The form that `readSceneStep` reads. Pure. */
export function writtenSceneStep(step: SceneStep): WrittenSceneStep {
  if (step.kind === 'elect')
    return { elect: step.groups.map((group) => group.join(' ')).join(' / '), writes: step.writes };
  if (step.kind === 'power' && step.tears === true) return { power: step.nodes.join(' '), tears: true };
  if (step.kind === 'cut-off' && step.until !== undefined)
    return { 'cut-off': step.nodes.join(' '), until: step.until.join(' ') };
  if (step.kind !== 'turn') return { [step.kind === 'free' ? step.request : step.kind]: step.nodes.join(' ') };
  const { node, request, via, stops } = step;
  const text = (nodes: readonly string[]): string => nodes.filter((other) => other !== node).join(' ') || nobody;
  const waves = step.waves.map((one): string | WrittenWave => {
    const lists = waveLists.flatMap((key) => (one[key] === undefined ? [] : [[key, text(one[key])]]));
    const details = Object.fromEntries([
      ...lists,
      ...waveFlags.flatMap((key) => (one[key] === true ? [[key, true]] : [])),
    ]);
    return Object.keys(details).length === 0 ? text(one.to) : { to: text(one.to), ...details };
  });
  return { [request]: node, via, waves, stops };
}

/** @throws UsageError */
export function oneNode(text: string, among: readonly string[]): string {
  const [node, ...more] = namedNodes(text, among);
  if (node === undefined || more.length > 0) throw new UsageError(`"${text}": name exactly one node here.`);
  return node;
}

function readElection({ elect = '', writes, waves, via, stops }: WrittenSceneStep, cast: SceneCast): SceneStep {
  if (!cast.hasLeader) throw new UsageError('"elect" needs a definition with "leader".');
  if ((waves ?? via ?? stops) !== undefined)
    throw new UsageError('"elect" takes only "writes"; remove the other keys.');
  const groups = elect.split('/').map((group) => namedNodes(group, cast.nodes));
  if (groups.some(([first = '']) => !cast.clientNodes.includes(first)))
    throw new UsageError(`"${elect}": begin each group with a node that can lead.`);
  if (new Set(groups.flat()).size < groups.flat().length)
    throw new UsageError(`"${elect}": name each node in only one group.`);
  return { kind: 'elect', groups, ...(writes === true && { writes }) };
}

function readWave({ to, unheard, late, failing, twice, overtakes }: WrittenWave, others: readonly string[]): Wave {
  const asked = namedNodes(to, others);
  return {
    to: asked,
    ...(unheard !== undefined && { unheard: namedNodes(unheard, others) }),
    ...(late !== undefined && { late: namedNodes(late, others) }),
    ...(failing !== undefined && { failing: namedNodes(failing, asked) }),
    ...(twice === true && { twice }),
    ...(overtakes === true && { overtakes }),
  };
}

/** @throws UsageError */
export function namedNodes(text: string | undefined, among: readonly string[]): readonly string[] {
  const words = (text ?? '').split(/\s+/).filter((word) => word !== '' && word !== nobody);
  const wrong = words.find((word) => !among.includes(word));
  if (wrong === undefined) return [...new Set(words)];
  throw new UsageError(`"${wrong}" is none of the nodes that are possible here: ${among.join(', ') || nobody}.`);
}
