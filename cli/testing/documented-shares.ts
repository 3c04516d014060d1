import { manual } from './documented-definitions.ts';
import { documentedSteps, type Script, type Step } from './documented-steps.ts';

/** Each page is in one share, so that no command runs twice. The acceptance case `manual` runs `acceptance`, and the long tests run the others. */
export type Share = 'tutorial' | 'first' | 'cheap' | 'acceptance';

const listedPages: Readonly<Record<string, Share>> = {
  'docs/tutorial.md': 'tutorial',
  'README.md': 'first',
  'docs/paxos/hunting.md': 'cheap',
  'docs/paxos/quorums.md': 'cheap',
  'docs/paxos/replay.md': 'cheap',
};

/** These start no node, and end within about a second. */
const cheapCommand =
  /^(?!np[mx] |docker )|^npx ballotproof (?:check|explore|findings|list|quorum (?:check|compare|list)|systems new)\b| --help/;

/** The pages of a share that have a command to run. */
export function pagesOf(share: Share): readonly string[] {
  return [...manual.keys()].filter((page) => {
    if (page.startsWith('docs/contributing/')) return false;
    const scripts = stepsToRun(page).filter((step) => step.kind === 'script');
    return scripts.length > 0 && shareOf(page, scripts) === share;
  });
}

function shareOf(page: string, scripts: readonly Script[]): Share {
  const listed = listedPages[page];
  if (listed !== undefined) return listed;
  const isCheap = scripts.every(({ commands }) => commands.every(({ command }) => cheapCommand.test(command)));
  return isCheap ? 'cheap' : 'acceptance';
}

export function needsDocker({ commands, definition }: Script): boolean {
  const text = commands.map(({ command }) => command).join('\n');
  if (/^docker |--environment docker/m.test(text)) return true;
  return definition !== null && !/^process:/m.test(definition.text) && !/--environment (?:process|sim)/.test(text);
}

/**
 * The steps of a page that a test takes: the commands that have sample output or start a definition, and those that prepare files for them. In
 * the README and the tutorial, it takes all steps.
 */
export function stepsToRun(page: string, content: string = manual.get(page) ?? ''): readonly Step[] {
  const isTested = (step: Step): boolean =>
    step.kind === 'script' &&
    (step.definition !== null ||
      (!step.isNotRun && (step.output !== null || ['README.md', 'docs/tutorial.md'].includes(page))));
  const prepares = (step: Step): boolean =>
    step.kind === 'file' ||
    (!step.isNotRun && step.commands.every(({ command }) => /^(?:cat|cc|cd|cp|echo|export|mkdir|sed) /.test(command)));
  const steps = documentedSteps(page, content);
  return steps.slice(0, steps.findLastIndex(isTested) + 1).filter((step) => isTested(step) || prepares(step));
}
