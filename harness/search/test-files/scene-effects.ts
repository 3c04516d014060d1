import type { PlayedScene, PlayedStep, SceneStep, Turn } from '#nemesis';
import type { Miss } from './step-effects.ts';

/** For each of the `count` steps of a scene, why it took no effect in the best play of a run; null: it did. Pure. */
export function sceneMisses(count: number, plays: readonly PlayedScene[]): readonly (Miss | null)[] {
  const all = plays.map(({ scene, steps }) => scene.steps.map((step, place) => whyIdle(step, steps[place])));
  const [best] = all.toSorted((one, other) => one.filter(Boolean).length - other.filter(Boolean).length);
  const unplayed: Miss = { of: 'start', why: 'no message schedule was played' };
  return best?.map((why) => (why === null ? null : { of: 'fault', why })) ?? Array<Miss>(count).fill(unplayed);
}

function whyIdle(step: SceneStep, played: PlayedStep | undefined): string | null {
  if (played === undefined) return 'the message schedule ended before it';
  if (step.kind === 'turn') return whyIdleTurn(step, played);
  if (played.outcome === 'ok') return null;
  if (step.kind === 'elect') return 'a group elected no leader';
  if (step.kind === 'free') return step.request === 'cas' ? null : 'its request did not succeed';
  return step.kind === 'kill' || step.kind === 'power' ? 'no node was ended' : 'its nodes sent nothing';
}

/** A correct node may refuse a request that a broken one has finished. So only the messages count, in the waves to which it came. */
function whyIdleTurn(turn: Turn, { outcome, waves = [] }: PlayedStep): string | null {
  if (waves.length === 0) return outcome === 'ok' ? null : 'the node sent no message';
  const due = turn.waves.slice(0, 1 + Math.max(...waves.map(({ trip }) => trip)));
  const hasLate = waves.some(({ lateFrom, lateTo }) => (lateFrom ?? lateTo) !== undefined);
  const hasPassed = hasLate || waves.some(({ reached, heard }) => reached.length + heard.length > 0);
  if (!hasPassed && due.some(({ to, unheard = [] }) => to.length + unheard.length > 0))
    return 'the node had no message for the nodes of its waves';
  if (!hasLate && due.some(({ late = [] }) => late.length > 0)) return 'there was no late message';
  if (due.some(({ to, twice }) => twice === true && to.length > 0) && !waves.some(({ copies }) => copies))
    return 'no datagram arrived twice';
  if (due.some(({ failing = [] }) => failing.length > 0) && !waves.some(({ failed }) => failed))
    return 'no node lost its power';
  return null;
}
