import { type Content, hangingLines, htmlList, htmlRow, htmlTable, markup } from '#foundation';
import { parseQuorumSystem } from '#quorums';
import type { Change, ChangeStep } from '../change-over.ts';

/** With more lines, the steps would leave no room for the answer. */
const usualLinesMax = 17;

const indent = '   ';

/** `linesMax`: a longer runbook loses its commands. `rest`: the sentence that then says where they are. */
export type RunbookRoom = Readonly<{ linesMax?: number; rest?: string }>;

/** The runbook for the screen, in lines that must not be wrapped. Empty if the answer is not about a change. */
export function stepLines(change: Change, room: RunbookRoom = {}): readonly string[] {
  const { linesMax = usualLinesMax, rest = 'The page has their commands, and the way back from each.' } = room;
  if (!hasRunbook(change) || change.isTodayAssumed) return [];
  const { steps, variables, notes, needsRewrite } = change;
  const numbered = (text: string, place: number): readonly string[] => hangingLines(`${place + 1}. `, text);
  const whole = [
    ...hangingLines('', `${heading(change)} First export:`),
    ...variables
      .filter(({ isForWayBack }) => !isForWayBack)
      .flatMap(({ names, meaning }) => hangingLines(indent, `${names.join(', ')}: ${meaning}`)),
    ...steps.flatMap((step, place) => [
      ...numbered(`${actionText(step)} ${crashesText(change, place)} To go back, ${step.back.action}.`, place),
      ...step.commands.map((command) => `${indent}${command}`),
    ]),
  ];
  const short = [
    ...hangingLines('', `${heading(change)} ${rest}`),
    ...steps.flatMap((step, place) => numbered(`${actionText(step)} ${crashesText(change, place)}`, place)),
  ];
  const noted = notes.flatMap((note) => hangingLines('', note));
  // That note may ask for something before the first step.
  if (needsRewrite) return [...noted, ...(noted.length + whole.length <= linesMax ? whole : short)];
  return [...(whole.length <= linesMax ? whole : short), ...noted];
}

/** The whole runbook, for the page. */
export function runbookSection(change: Change | null): Content {
  if (change === null || !hasRunbook(change)) return null;
  const { steps, variables, notes, start } = change;
  const rows = variables.map(({ names, meaning }) => htmlRow([markup`<code>${names.join(', ')}</code>`, meaning]));
  const shell = (commands: readonly string[]): Content =>
    commands.length > 0 && markup`<pre class="steps">${commands.join('\n')}</pre>`;
  const file = ({ name, zooCfg }: NonNullable<Change['start']>): Content =>
    zooCfg !== undefined && markup`<details><summary>${name}</summary>${shell([zooCfg])}</details>`;
  const items = steps.map(
    (
      step,
      place,
    ) => markup`<li><p><strong>${actionText(step)}</strong> ${crashesText(change, place)}</p>${shell(step.commands)}${file(step)}
<p>Before you go on: ${step.waitFor}</p>
<details><summary>To go back, ${step.back.action}.</summary>${shell(step.back.commands)}</details></li>`,
  );
  return markup`<h2>Runbook</h2>
<p>${heading(change)} Use one shell, in the folder of this page. To go back over several steps, undo the last one first, and skip what is already undone.</p>
${htmlList(notes)}
<div class="scroll">${htmlTable(['Export first', 'Value'], rows)}</div>
<ol>${items}</ol>
${start !== undefined && file(start)}`;
}

/** The built-in node has its own command. */
function hasRunbook({ method, steps, start }: Change): boolean {
  const [first] = steps;
  const isSame = steps.length === 1 && JSON.stringify(first?.system) === JSON.stringify(start?.system);
  return method !== 'log' && first !== undefined && !isSame;
}

function heading({ steps, start, needsRewrite }: Change): string {
  const restarts = steps.some(({ isRestart }) => isRestart) ? ', and restart one node at a time' : '';
  if (steps.length === 1) return `Go in one step${restarts}.`;
  const ofRolling = `Certify each, and ${needsRewrite ? 'go on only when it has succeeded' : 'let all nodes catch up after it'}`;
  const each = start === undefined ? 'Go on only when a step has succeeded' : ofRolling;
  return `Go in ${steps.length} steps${restarts}. ${each}.`;
}

function actionText({ action }: ChangeStep): string {
  return `${action.charAt(0).toUpperCase()}${action.slice(1)}.`;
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
