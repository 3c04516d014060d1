import { oneScreen } from '#foundation';
import type { LifeReplay } from './compare-life.ts';
import type { NodeReplay } from './replay-node.ts';
import type { RunReplay } from './replay-run.ts';

/** The outcome, the processes that differ, and as many of the others as fit the screen. */
export function replayText({ nodes, isSame }: RunReplay, head: readonly string[] = []): string {
  const sentence = isSame
    ? `As recorded: every node behaved identically, bit for bit${isAllThere(nodes) ? '' : ', as far as its inputs were recorded'}.`
    : 'At least one node diverged from the record.';
  const linesOf = (isSameLife: boolean): readonly string[] =>
    nodes.flatMap(({ node, lives }) =>
      lives.flatMap((life) => (isSameLife === (life.difference === null) ? lifeLines(node, life) : [])),
    );
  const problems = nodes.flatMap(({ node, problem }) => (problem === null ? [] : `${node}: ${problem}`));
  return oneScreen([
    [
      { items: [...head, sentence, ...problems] },
      { items: linesOf(false), itemsMin: 5 },
      { items: linesOf(true), itemsMin: 0 },
    ],
  ]);
}

function isAllThere(nodes: readonly NodeReplay[]): boolean {
  return nodes.every(({ lives }) =>
    lives.every(({ end, beyond }) => end !== 'full' && beyond.journalBytes + beyond.traceEvents === 0),
  );
}

function lifeLines(node: string, life: LifeReplay): string[] {
  const { incarnation, steps, events, effects, journalBytes, traceEvents, difference } = life;
  const size = `${steps} steps, ${events} events, ${effects} effects, ${journalBytes} bytes of journal, ${traceEvents} trace events`;
  const head = `${node}, process ${incarnation}: ${size}; ${endText(life)}`;
  if (difference === null) return [head];
  return [
    head,
    `  DIFFERS at step ${difference.step}, in ${difference.what === 'failure' ? 'its failure' : `its ${difference.what}`}`,
    `    recorded: ${difference.recorded}`,
    `    replayed: ${difference.replayed}`,
    ...difference.events.map((event) => `    given:    ${event}`),
  ];
}

function endText({ end, lastedMs, beyond }: LifeReplay): string {
  const until = `${(lastedMs / 1000).toFixed(3)} s`;
  if (end === 'whole') return `all ${until} of it`;
  if (end === 'full') return `the first ${until}, then the record was full`;
  const { journalBytes, traceEvents } = beyond;
  const rest =
    journalBytes + traceEvents === 0
      ? ''
      : `; the inputs for its last ${journalBytes} bytes of journal and ${traceEvents} trace events were lost`;
  return `${until} until it ended abruptly${rest}`;
}
