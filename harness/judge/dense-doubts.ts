import { counted } from '#foundation';
import { isRefusedAction } from './action-windows.ts';
import type { RunFacts } from './run-facts.ts';

/** Fewer faults may be one episode, in which no write has to succeed. */
const faultsOfEpisodes = 7;

/**
 * Why a dense run proves too little. Single faults may miss, because others have already stopped their nodes. But many have to take effect,
 * and there have to be writes for them to lose. The final writes and reads show that the cluster has recovered.
 */
export function denseDoubts({ dense, windows, properties, isLenient }: RunFacts): readonly string[] {
  if (dense === undefined) return [];
  const effective = windows.filter(({ outcome }) => outcome === 'effective').length;
  // A system may refuse an action while other faults disturb it.
  const expected = effective === 0 ? windows : windows.filter((window) => !isRefusedAction(window));
  const cuts = windows.filter(({ kind }) => kind === 'partition');
  const failures = windows
    .filter(({ outcome }) => outcome === 'failed')
    .map(({ number, text, evidence }) => `window ${number} (${text}) failed: ${evidence}`);
  // A test command may outlast all faults. The nodes of a set-up or a lenient system need not talk to each other.
  if (properties !== undefined || isLenient === true) return failures;
  return [
    ...failures,
    ...(effective * 3 < expected.length
      ? [`only ${effective} of ${counted(windows.length, 'fault')} took effect`]
      : []),
    ...(cuts.length >= 3 && cuts.every(({ outcome }) => outcome !== 'effective')
      ? ['no partition stopped any traffic of the nodes. They may talk past the links that are cut']
      : []),
    ...(windows.length >= faultsOfEpisodes && dense.writes === 0
      ? ['no write succeeded between the first fault and the last; raise --nemesis-interval']
      : []),
  ];
}
