/** A run of the built-in node in words that need no knowledge of Paxos. `npm start` shows them. */

import { type Answer, counted, remedyPart, shellQuoted, spanText, toCopy } from '#foundation';
import type { Judgement } from '#harness/judge';
import { type RunPlan, traitsOf } from '#harness/plan';
import { effectiveFaults } from '#harness/report';
import type { ReportedRun } from '#harness/run';

const faultMeanings: Readonly<Partial<Record<string, string>>> = {
  partition: 'some nodes could not reach the others for a while',
  kill: 'nodes crashed without warning, and started again later',
  pause: 'nodes were frozen, and went on later',
  suspend: 'nodes were frozen together with their monotonic clocks, and went on later',
  clock: 'the clocks of nodes showed a wrong time',
};

/** What is about to happen. */
export function introLines(plan: RunPlan): readonly string[] {
  const faults = plan.schedule.steps.length === 0 ? '' : ', while Ballotproof injects faults';
  return [
    `This run tests ${storeText(plan)}.`,
    `For ${spanText(plan.timeLimitMs)}, clients send requests${faults}. Then it checks every response.`,
  ];
}

/** What was tested, what was done to it, what the verdict means, and what to try next. `typed`: the words of the command. */
export function introAnswer({ judgement, cause, files }: ReportedRun, typed: readonly string[]): Answer {
  const { verdict, plan, facts, findings } = judgement;
  const { ok, invoked } = facts.ops;
  const sentence = verdict === 'valid' ? 'the store gave no wrong response.' : cause.sentence;
  // The whole command of the run has a dozen options of Paxos.
  const seed = typed.includes('--seed') ? [] : ['--seed', String(plan.seed)];
  const notes = findings.flatMap((one) => (verdict === 'valid' ? one.sentence : []));
  return [
    [{ items: [`${verdict.toUpperCase()}: ${sentence}`] }],
    [
      { label: 'Tested', items: [`${storeText(plan).replace(/^a/, 'A')}.`, ...shortcutText(plan)] },
      {
        label: 'Clients',
        items: [
          `${ok} of ${counted(invoked, 'request')} succeeded. A request may fail, but it must not get a wrong response.`,
        ],
      },
      { label: 'Faults', items: faultSentences(judgement) },
      { label: 'Quorums', items: claimsText(judgement) },
      { label: 'Meaning', items: meaningOf(judgement) },
      remedyPart(verdict, cause.reasonId),
      { label: 'Note', items: [...notes, ...facts.system.notJudged], itemsMin: 1 },
    ],
    [
      toCopy('Page', files.report.html),
      toCopy('Files', files.directory),
      toCopy('Reproduce', `npx ballotproof ${[...typed, ...seed].map(shellQuoted).join(' ')}`),
    ],
    [
      toCopy('See it catch a bug', verdict === 'invalid' ? null : 'npm start -- --reads local'),
      toCopy('Test your own system', 'npx ballotproof systems new'),
    ],
  ];
}

function storeText({ nodes, environment }: RunPlan): string {
  return `a replicated key-value store that comes with Ballotproof, run on ${counted(nodes.length, 'node')} ${traitsOf(environment).where}`;
}

function shortcutText(plan: RunPlan): readonly string[] {
  return 'reads' in plan && plan.reads === 'local'
    ? ['With --reads local it has a bug on purpose: a node answers reads from its own copy, which may be old.']
    : [];
}

function claimsText({ facts }: Judgement): readonly string[] {
  const held = facts.verdicts.flatMap(({ checker, verdict }) => (verdict.kind === 'valid' ? checker : []));
  return ['agreement', 'acceptor rules', 'counted votes'].every((checker) => held.includes(checker))
    ? ['The quorum claims were checked: enough nodes voted for each decision, and no two decisions conflict.']
    : [];
}

function meaningOf({ verdict, plan }: Judgement): readonly string[] {
  const recorded = 'Ballotproof recorded each request and its response';
  const passed =
    plan.workload === 'register'
      ? 'A single machine could have given the same responses.'
      : `They passed the checks of the workload ${plan.workload}.`;
  return {
    valid: [
      `${recorded}. ${passed}`,
      'That is evidence, not proof. A wrong response would give INVALID, and too little evidence UNKNOWN.',
    ],
    invalid: [
      `${recorded}, and watched the nodes. The store broke a promise.`,
      'The page shows when that happened, and which faults were in force.',
    ],
    unknown: ['The run has proved no violation, but it has too little evidence to call the store correct.'],
  }[verdict];
}

function faultSentences(judgement: Judgement): readonly string[] {
  const sentences = Array.from(effectiveFaults(judgement), ([name, count]) => {
    const meaning = faultMeanings[name];
    return meaning === undefined
      ? `${count} of the kind ${name}.`
      : `${counted(count, name === 'clock' ? 'clock skew' : name === 'suspend' ? 'suspension' : name)}: ${meaning}.`;
  });
  return sentences.length === 0 ? ['No fault took effect.'] : sentences;
}
