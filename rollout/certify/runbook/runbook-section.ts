import { type Content, htmlList, htmlRow, htmlTable, markup } from '#foundation';
import type { Change } from '../change-over.ts';
import { changeFiles } from './change-files.ts';
import { actionText, hasRunbook, heading, survivalText } from './runbook-text.ts';

/** The whole runbook, for the page. Nothing is folded, so that a print has all of it. */
export function runbookSection(change: Change | null): Content {
  if (change === null || !hasRunbook(change)) return null;
  const { steps, variables, notes, counter } = change;
  const rows = variables.map(({ names, meaning }) => htmlRow([markup`<code>${names.join(', ')}</code>`, meaning]));
  const forward = steps.map((step, place) =>
    block(`${place + 1}. ${actionText(step)}`, [survivalText(change, place), step.waitFor], step.commands),
  );
  const back = steps.flatMap(({ back: { action, commands }, sharesWayBack }, place) => {
    if (steps[place + 1]?.sharesWayBack === true) return [];
    return block(
      `To go back from step ${sharesWayBack === true ? `${place} or ` : ''}${place + 1}, ${action}.`,
      [],
      commands,
    );
  });
  const files = changeFiles(change).map(
    ({ name, content }) => markup`<p><code>${name}</code></p><pre class="steps">${content}</pre>`,
  );
  return markup`<h2>Runbook</h2>
<p>${heading(change)} Paste the steps into bash, in the folder of this page, one by one or all at once. Each step checks that it has taken effect, and the first failure stops the rest.
The shell counts the steps in <code>${counter}</code>, so after a failure you can paste all of them again. In a new shell, begin with the first step that is not done. Use a new shell for each cluster.</p>
${htmlList(notes)}
<div class="scroll">${htmlTable(['Export first', 'Value'], rows)}</div>
${forward}
<h3>Going back</h3>
<p>Begin with the last step that has begun. In the shell that made the steps, the blocks for later steps do nothing.</p>
${back.toReversed()}
${files.length > 0 && markup`<h3>Files of the steps</h3>${files}`}`;
}

/** The sentences are comments, so that several blocks can be copied together. */
function block(title: string, sentences: readonly string[], commands: readonly string[]): Content {
  const comment = (text: string): string => `# ${text.replaceAll(/\s+/g, ' ')}\n`;
  return markup`<pre class="steps"><strong>${comment(title)}</strong>${sentences.map(comment)}${commands.join('\n')}\n</pre>`;
}
