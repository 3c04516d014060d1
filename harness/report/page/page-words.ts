import { type Content, type Markup, markup } from '#foundation';

const words: readonly (readonly [word: string, use: RegExp, meaning: string])[] = [
  [
    'Process',
    /\bprocess\b/i,
    'One logical client. It sends one operation at a time, and gets a new number after an unknown outcome.',
  ],
  ['Position', /\bposition\b/i, 'The index of an invocation or a response in history.jsonl.'],
  [
    'Window',
    /\bwindow\b/i,
    'One scheduled fault, from its injection until it is healed. The plot and the logs call window 1 "fault 1".',
  ],
  ['Effective', /\beffective\b|took effect/i, 'A probe has shown that the fault was really in force.'],
  [
    'Added fault',
    /to test recovery/,
    'A fault outside the schedule. After the last window, the run takes nodes away to see whether the others have recovered.',
  ],
  ['Final reads', /final reads/i, 'The reads at the end of the run, after all faults are healed.'],
  [
    'Legal order',
    /legal order|linearizab/i,
    'An order of the operations that a single correct server could have produced. A history that has one is linearizable.',
  ],
  [
    'Planted',
    /\bplanted\b/,
    'Ballotproof put an error into a copy of the history, to show that the checker would notice it.',
  ],
  [
    'Promise',
    /\bpromises?\b/i,
    'A guarantee that the system is tested for, such as no lost write or a failover within some seconds.',
  ],
  ['Message schedule', /message schedule/i, 'The run holds back and releases messages and nodes in a fixed order.'],
  [
    'Liveness violation',
    /liveness violation/i,
    'The nodes did not serve the clients within the time that the system promises.',
  ],
  ['Trigger', /\btrigger\b/i, 'The fault without which a control run with the same seed passed.'],
  ['Seed', /\bseed\b/i, 'The number from which all random choices of the run follow.'],
];

/** Explains the terms that `content` uses. */
export function pageWords(content: Markup): Content {
  const text = content.text.replaceAll(/<style>.*?<\/style>|<[^>]*>/gs, ' ');
  const used = words.filter(([, use]) => use.test(text));
  const rows = used.map(([word, , meaning]) => markup`<dt>${word}</dt><dd>${meaning}</dd>`);
  return markup`<section><h2 id="words">Terms on this page</h2><dl class="explained">${rows}</dl></section>`;
}
