/** A *sequel* is a fault that comes just after a function has run. The cluster then depends on the state that the function has left. */
import type { SingleSpec } from '../fault-spec.ts';
import { policy } from '../policy.ts';
import { type Move, untilServed } from './episodes.ts';
import type { FaultDraws } from './fault-draws.ts';

/** They take away the node that has run the function, the leader, or all nodes. */
export const sequels = ['then-node', 'then-leader', 'then-all'] as const;

export type Sequel = (typeof sequels)[number];

/** `name`: of the function. `anchor` stands for the node that is hit. `specs`: the faults of the run. */
type SequelRequest = Readonly<{ sequel: Sequel; name: string; anchor: string; specs: readonly SingleSpec[] }>;

const { patience, delay, restartShare, down } = policy.change.sequel;

export function isSequel(word: string): word is Sequel {
  return sequels.some((one) => one === word);
}

/** The steps of an episode, followed by the sequel. They stay as they are if the run has no fault for it. */
export function withSequel(draws: FaultDraws, moves: readonly Move[], request: SequelRequest): readonly Move[] {
  const { sequel, name, anchor, specs } = request;
  const isOfAll = sequel === 'then-all' || draws.nodes.length === 1;
  const kills = specs.filter(({ kind, target }) => (kind === 'kill' || kind === 'power') && target === null);
  const restarts = kills.length > 0 && (isOfAll || draws.chance(restartShare));
  if (!restarts && (isOfAll || !draws.canRemove)) return moves;
  const plan = restarts
    ? draws.faultOf(draws.rng.pick(kills), isOfAll ? draws.nodes : [anchor])
    : draws.fault('removal', [anchor]);
  if (plan === null) return moves;
  const last: Move = {
    plan,
    aim: sequel === 'then-leader' ? 'leader' : 'cue',
    cue: { on: 'function', text: name, nth: 1, withinMs: draws.ms(patience), afterMs: draws.ms(delay) },
    ...(restarts ? { healAfterMs: draws.ms(down) } : untilServed(draws)),
  };
  // The nodes that are still away come back at that moment, so the cluster needs them.
  return [...moves.map((move, at) => ({ untilStep: moves.length - at, ...move })), last];
}
