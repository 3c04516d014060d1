import { hangingLines } from '#foundation';
import { parseQuorumSystem } from '#quorums';
import type { Change, ChangeStep } from '../change-over.ts';

/** With more lines, the steps would leave no room for the answer. */
const usualLinesMax = 17;

const indent = '   ';
const comment = '# ';

/** `linesMax`: a longer runbook loses its commands. `rest`: the sentence that then says where they are. */
export type RunbookRoom = Readonly<{ linesMax?: number; rest?: string }>;

/** The runbook for the screen, in lines that must not be wrapped. Empty if the answer is not about a change. */
export function stepLines(change: Change, room: RunbookRoom = {}): readonly string[] {
  const { linesMax = usualLinesMax, rest = 'The page has their commands, and the way back from each.' } = room;
  if (!hasRunbook(change) || change.isTodayAssumed) return [];
  const { steps, variables, notes, needsRewrite } = change;
  const numbered = (text: string, place: number): readonly string[] => hangingLines(`${place + 1}. `, text);
  const whole = [
    ...hangingLines('', `${heading(change)} Paste into bash; a failure stops the rest. First export:`),
    ...variables
      .filter(({ isForWayBack }) => !isForWayBack)
      .flatMap(({ names, meaning }) => hangingLines(indent, `${names.join(', ')}: ${meaning}`)),
    ...steps.flatMap((step, place) => [
      // As comments, the sentences can be pasted with the commands.
      ...hangingLines(
        `${comment}${place + 1}. `,
        `${actionText(step)} ${survivalText(change, place)} To go back, ${step.back.action}.`,
      ).map((line) => `${comment}${line.slice(comment.length)}`),
      ...step.commands.map((command) => `${indent}${command}`),
    ]),
  ];
  const short = [
    ...hangingLines('', `${heading(change)} ${rest}`),
    ...steps.flatMap((step, place) => numbered(`${actionText(step)} ${survivalText(change, place)}`, place)),
  ];
  const noted = notes.flatMap((note) => hangingLines('', note));
  // That note may ask for something before the first step.
  if (needsRewrite) return [...noted, ...(noted.length + whole.length <= linesMax ? whole : short)];
  return [...(whole.length <= linesMax ? whole : short), ...noted];
}

/** The built-in node has its own command. */
export function hasRunbook({ method, steps, start }: Change): boolean {
  const [first] = steps;
  const isSame = steps.length === 1 && JSON.stringify(first?.system) === JSON.stringify(start?.system);
  return method !== 'log' && first !== undefined && !isSame;
}

/** The first sentence of a runbook. */
export function heading({ steps }: Change): string {
  const restarts = steps.some(({ isRestart }) => isRestart) ? ', and restart one node at a time' : '';
  return `Go in ${steps.length === 1 ? 'one step' : `${steps.length} steps`}${restarts}.`;
}

/** What a step does, as a sentence. */
export function actionText({ action }: ChangeStep): string {
  return `${action.charAt(0).toUpperCase()}${action.slice(1)}.`;
}

/** The crashes and the zone losses that writes survive during and after a step. */
export function survivalText(change: Change, place: number): string {
  const { lostZones = [] } = change.steps[place] ?? {};
  const ofZones = lostZones.length === 0 ? '' : ` After this step, the loss of ${lostZones.join(' or ')} stops writes.`;
  return `${crashesText(change, place)}${ofZones}`;
}

function crashesText({ steps }: Change, place: number): string {
  const {
    crashesMeanwhile: meanwhile = null,
    crashesSurvived: after = null,
    isRestart,
    text,
    system,
  } = steps[place] ?? {};
  if (meanwhile === null || after === null) return 'The crashes that writes survive were too expensive to compute.';
  const crashes = (count: number): string => (count === 1 ? '1 crash' : count > 1 ? `${count} crashes` : 'no crash');
  const isNew = steps[place - 1]?.text !== text;
  const later = meanwhile === after ? '' : `, and ${crashes(after)} afterwards`;
  if (meanwhile < 0) return `A restart can stop writes. They survive ${crashes(after)} afterwards.`;
  return `Writes survive ${crashes(meanwhile)}${isRestart === true ? ' during a restart' : ''}${later}.${isNew ? evenText(system) : ''}`;
}

const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** An even number of equal members only looks safer than the odd one below it. */
function evenText(json: unknown): string {
  const system = parseQuorumSystem(json);
  if (system.kind !== 'cardinality' || system.nodes % 2 === 1 || system.nodes < 4) return '';
  const { nodes, phase1, classic } = system;
  if (phase1 !== nodes / 2 + 1 || classic !== phase1) return '';
  const [even = '', odd] = [nodes, nodes - 1].map((count) => numbers[count] ?? String(count));
  return ` ${even.charAt(0).toUpperCase()}${even.slice(1)} members survive no more crashes than ${odd}.`;
}
