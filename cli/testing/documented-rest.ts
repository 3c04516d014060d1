import { findingArguments, findings } from '#systems';
import { stepsToRun } from './documented-shares.ts';
import { documentedSteps, type Script, type Step } from './documented-steps.ts';

/** The reasons after `not run:` that hold even if a test has time. */
const lastingReason = /not run: (?:it needs (?!the run of)|it installs|the test of|.*acceptance case)/;

/** Commands that need what a test lacks: a second terminal, a fix, an image of the reader or of a registry, or a folder without the examples. */
const impossibleCommand = / quorum change | retest |=my-etcd:| --image | systems new my-kv/;

/** The acceptance case `findings` runs these. */
const ofFindings = new Set(
  findings
    .flatMap((finding) => [
      ['findings', finding.name],
      findingArguments(finding, false),
      findingArguments(finding, true),
    ])
    .map((words) => `npx ballotproof ${words.join(' ')}`),
);

/** These pages begin with a failing run that the reader already has. */
const earlierRuns: Readonly<Record<string, string>> = {
  'docs/paxos/replay.md': 'run register --reads local --time-limit 20',
  'docs/reproducing.md': 'hunt --system ./cached-kv.yaml --nemesis-interval 4 --rate 20',
};

/**
 * The steps of a page up to the last block that other tests leave out, because it is slow or shows no output. Their samples are not
 * compared, because the added blocks change `store/latest`.
 */
export function stepsWithRest(page: string, content: string): readonly Step[] {
  const tested = new Set(stepsToRun(page, content).flatMap((step) => (step.kind === 'script' ? step.place : [])));
  const isLeftOut = (step: Step): boolean => step.kind === 'script' && !tested.has(step.place);
  const marked = content.replaceAll(/<!-- not run: .*/g, (comment) => (lastingReason.test(comment) ? comment : ''));
  const possible = documentedSteps(page, marked).filter(
    (step) => step.kind === 'file' || !isLeftOut(step) || getsTurn(step),
  );
  const steps = possible.slice(0, possible.findLastIndex(isLeftOut) + 1).map((step): Step => {
    if (step.kind === 'file') return step;
    const mayBeInvalid = isLeftOut(step) && !/^(?:VALID|NO OBJECTION)/.test(step.output ?? '');
    const commands = step.commands.map((command) => ({ ...command, mayBeInvalid, timeoutMs: 3_600_000 }));
    return { ...step, commands, isVarying: true };
  });
  return steps.length === 0 ? [] : [...earlierSteps(page), ...steps];
}

function getsTurn({ commands, isNotRun }: Script): boolean {
  const texts = commands.map(({ command }) => command.replaceAll("'", ''));
  return (
    !isNotRun && !texts.some((text) => impossibleCommand.test(text)) && !texts.every((text) => ofFindings.has(text))
  );
}

function earlierSteps(page: string): readonly Step[] {
  const run = earlierRuns[page];
  if (run === undefined) return [];
  const command = `npx ballotproof ${run} --environment sim --nemesis partition --seed 1   # INVALID`;
  return documentedSteps(page, ['```', command, '```'].join('\n'));
}
