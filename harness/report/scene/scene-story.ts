import type { PlayedStep, PlayedWave, SceneStep, Turn } from '#nemesis';
import type { FailedScene, SceneOperation } from './failed-scene.ts';

/** One thing that happened in a step, as a sentence and as the rows of a diagram. */
export type StoryPart = Readonly<{ sentence: string; rows: readonly StoryRow[] }>;

/** Arrows between a node and its `peers`, or a note on some nodes. `peers` null: the clients. */
export type StoryRow =
  | Readonly<{
      node: string;
      peers: readonly string[] | null;
      way: 'out' | 'in';
      text: string;
      tone?: 'odd' | 'blamed';
    }>
  | Readonly<{ on: readonly string[]; text: string }>;

const and = new Intl.ListFormat('en-GB');

/** What was seen in each step of a scene. One more entry has the answers after its end, if there are any. Pure. */
export function sceneStory({ played, operations }: FailedScene): readonly (readonly StoryPart[])[] {
  const answers = (place: number, own: readonly SceneOperation[] = operations): readonly StoryPart[] =>
    own.filter(({ ends, answer }) => ends === place && answer !== null).map(answerPart);
  const freely = (place: number): readonly StoryPart[] => [
    ...answers(
      place,
      operations.filter(({ begins }) => begins < place),
    ),
    ...operations
      .filter(({ begins }) => begins === place)
      .flatMap((one) => [requestPart(one), ...answers(place, [one])]),
  ];
  const hasWrongAnswer = operations.some(({ isBlamed }) => isBlamed);
  const released = note([], 'all held messages arrive', 'All held messages arrive.');
  const steps = played.scene.steps.flatMap((step, place, all) => {
    const seen = played.steps[place];
    if (seen === undefined) return [];
    if (step.kind === 'free')
      return [[...((all[place - 1] ?? step).kind === 'free' ? [] : [released]), ...freely(place)]];
    const requests = operations.filter(({ begins }) => begins === place).map(requestPart);
    if (step.kind === 'elect') return [[...electionParts(step.groups, seen), ...requests, ...answers(place)]];
    // The scene waits for open requests after its last step, so their answers fall into the time of that step.
    const isLast = place === all.length - 1;
    const [own, left] = [true, false].map((isOwn) =>
      answers(
        place,
        operations.filter(({ begins }) => isOwn === (!isLast || (begins === place && seen.outcome !== 'open'))),
      ),
    );
    const parts = step.kind === 'turn' ? turnParts(step, seen) : [faultPart(step, seen)];
    const end = left?.length
      ? [note([], 'by the end of the message schedule', 'By the end of the message schedule:'), ...left]
      : [];
    return [[...requests, ...parts, ...(own ?? []), ...(isLast && !hasWrongAnswer ? [released] : []), ...end]];
  });
  const later = freely(played.steps.length);
  return later.length === 0
    ? steps
    : [...steps, [note([], 'after the message schedule', 'After the message schedule:'), ...later]];
}

/** The story for a terminal, with a numbered line for each step. */
export function sceneLines(scene: FailedScene): readonly string[] {
  const { leader, changed = [] } = scene.played.scene;
  const { quorums } = scene.played;
  const have = changed.length === 1 ? 'has' : 'have';
  return [
    ...(quorums === undefined || changed.length === 0
      ? []
      : [`${and.format(changed.toSorted())} ${have} the quorums ${quorums.to}, and the others ${quorums.from}.`]),
    ...(leader === undefined ? [] : [`${leader} is the leader.`]),
    ...sceneStory(scene).map((parts, place) => `${place + 1}. ${parts.map(({ sentence }) => sentence).join(' ')}`),
  ];
}

export function sceneTitle({ number, played: { key } }: FailedScene): string {
  return `It failed in message schedule ${number}${key === null ? '' : `, on the key ${key}`}`;
}

function requestPart({ node, request }: SceneOperation): StoryPart {
  return { sentence: `${node} gets "${request}".`, rows: [{ node, peers: null, way: 'in', text: request }] };
}

function answerPart({ node, request, answer, begins, ends, isBlamed }: SceneOperation): StoryPart {
  const which = begins === ends ? '' : ` of step ${begins + 1}`;
  const row = { node, peers: null, way: 'out', text: `${request}${which}: ${answer}` } as const;
  return {
    sentence: `${node} answers "${request}"${which} with ${answer}.`,
    rows: [isBlamed ? { ...row, tone: 'blamed' } : row],
  };
}

function faultPart(
  { kind, nodes, until }: Exclude<SceneStep, { kind: 'turn' | 'free' | 'elect' }>,
  { outcome }: PlayedStep,
): StoryPart {
  const who = and.format(nodes);
  const words = {
    kill: ['killed', `A kill restarts ${who}.`],
    power: ['power fails', `A power failure restarts ${who}.`],
    'cut-off': [
      'cut off',
      `The others go on without ${who}${until === undefined ? '' : `, until a message comes from ${and.format(until)}`}.`,
    ],
    alone: ['runs alone', `All nodes but ${who} are paused for a while.`],
  } as const;
  const [text, sentence] = words[kind];
  return note(nodes, text, outcome === 'ok' ? sentence : `${sentence} No effect was seen.`);
}

function electionParts(groups: readonly (readonly string[])[], { outcome }: PlayedStep): readonly StoryPart[] {
  const hasWon = outcome === 'ok';
  const parts = groups.map((group) => {
    const apart = `${and.format(group)} ${group.length === 1 ? 'is' : 'are'} cut off`;
    return hasWon
      ? note(group.slice(0, 1), 'leads', `${apart}, and ${group[0]} leads.`)
      : note(group, 'cut off', `${apart}.`);
  });
  return hasWon ? parts : [...parts, note([], 'no leader', 'A group elects nobody, so the message schedule ends.')];
}

function turnParts(
  { node, request, via, stops, waves: planned }: Turn,
  { waves = [], outcome, hasTalked }: PlayedStep,
): readonly StoryPart[] {
  // If another node than the candidate has won, the turn names the winner, and the waves were not its own.
  if (request === 'lead' && hasTalked === true && outcome === 'ok') {
    const voters = and.format(new Set([node, ...planned.flatMap(({ to }) => to)]));
    return [note([node], 'elected', `${voters} talk freely, and ${node} becomes the leader.`)];
  }
  // A node that tries again and again has many waves that look alike.
  const looks = waves.map((wave) => JSON.stringify(waveParts(node, wave, '')));
  const firsts = [...waves.entries()].filter(([place]) => looks[place] !== looks[place - 1]);
  const told = firsts.flatMap(([place, wave], at) => {
    const last = firsts[at + 1]?.[0] ?? waves.length;
    const numbers = last === place + 1 ? ` ${last}` : `s ${place + 1} ${last === place + 2 ? 'and' : 'to'} ${last}`;
    return waveParts(node, wave, `wave${numbers}`);
  });
  return [
    request === 'lead' && note([node], 'candidate', `${node} tries to become the leader.`),
    request === 'resume' && note([node], 'goes on', `${node} goes on.`),
    via !== undefined && note([node], `with ${via}`, `It talks freely to the leader ${via}.`),
    ...told,
    stops === true && outcome === 'open' && note([node], 'waits', 'Its other messages are held.'),
    hasTalked === true && note([], 'the nodes of this step talk freely', 'The nodes of this step then talk freely.'),
    request === 'lead' && outcome === 'ok' && note([node], 'leads', `${node} leads.`),
  ].filter((part) => part !== false);
}

function waveParts(node: string, wave: PlayedWave, name: string): readonly StoryPart[] {
  const { reached, heard, lateTo = [], lateFrom = [], failed = [], copies } = wave;
  const arrows = (peers: readonly string[], way: 'out' | 'in', text: string, isOdd: boolean): readonly StoryRow[] =>
    peers.length === 0 ? [] : [{ node, peers, way, text, ...(isOdd && { tone: 'odd' }) }];
  const twice = copies === undefined ? '' : ' twice';
  const whom = (nodes: readonly string[]): string => and.format(nodes) || 'nobody';
  const ofMessages =
    reached.length > 0 && reached.join() === heard.join()
      ? `reaches and hears ${whom(heard)}`
      : `reaches ${whom(reached)}${reached.length + heard.length === 0 ? '' : `, and hears ${whom(heard)}`}`;
  const parts: readonly StoryPart[] = [
    { sentence: `Its old messages reach ${whom(lateTo)}.`, rows: arrows(lateTo, 'out', 'old messages', true) },
    { sentence: `Old responses arrive from ${whom(lateFrom)}.`, rows: arrows(lateFrom, 'in', 'old responses', true) },
    {
      sentence: `In ${name} it ${ofMessages}${twice}.`,
      rows: [
        ...(reached.length + heard.length === 0 ? [{ on: [node], text: `${name} held` }] : []),
        ...arrows(reached, 'out', name, false),
        ...arrows(heard, 'in', `answers${twice}`, twice !== ''),
      ],
    },
    ...(failed.length === 0 ? [] : [note(failed, 'power fails', `A power failure restarts ${whom(failed)} at once.`)]),
  ];
  return parts.filter(({ rows }) => rows.length > 0);
}

/** `on` empty: it is about all nodes. */
function note(on: readonly string[], text: string, sentence: string): StoryPart {
  return { sentence, rows: [{ on, text }] };
}
