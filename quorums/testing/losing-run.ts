import type { QuorumSystem } from '../systems/system.ts';
import { allWays, JudgedNode, type Proposal, placesOf, type Value, type Vote, values } from './judged-node.ts';
import { judgedSetting } from './judged-setting.ts';

/** The rules that the nodes follow. `waits`: whether the operator waits between two steps (default: true). */
export type JudgedRules = Readonly<{ rounds: 'owned' | 'elected'; picks: 'threshold' | 'most-votes'; waits?: boolean }>;

/**
 * The judge of changes. It searches all runs of one instance with two values and three rounds, while the nodes go through `settings`, and
 * returns the rounds of one in which both values are declared chosen. Null: there is none.
 *
 * A node has either setting of the current step and may switch at any moment, so each leader and each learner acts by either. An acceptor
 * ignores a round once it has seen a higher one, so every run has the outcome of one in which the rounds follow each other. The wait between
 * two steps ends the running rounds, and tells every node of a declared value. Votes for which nothing was declared stay on the disks.
 */
export function losingRun(settings: readonly QuorumSystem[], rules: JudgedRules): readonly string[] | null {
  const names = [...new Set(settings.flatMap((setting) => judgedSetting(setting).members))];
  const nodes = settings.map((setting) => nodeWith(setting, names, rules.picks));
  const mixes = nodes.slice(0, Math.max(1, nodes.length - 1)).map((_, place) => {
    const mixed = nodes.slice(place, place + 2);
    return { nodes: mixed, twoWinners: rules.rounds === 'elected' ? twoWinnersAmong(mixed, names.length) : [] };
  });
  const { picks, waits = true } = rules;
  // Elections that never have two winners give the same runs as owned rounds.
  const key = JSON.stringify([settings, picks, waits, mixes.some(({ twoWinners }) => twoWinners.length > 0)]);
  if (searchedInVain.has(key)) return null;
  const steps = mixes.map((mix) => ({ ...mix, ballots: ballotsAmong(mix.nodes, names.length) }));
  const last = lastState(steps, names.length, waits);
  if (last === null) searchedInVain.add(key);
  const story: string[] = [];
  for (let state = last; state?.cause; state = state.cause.before) {
    const { round, leader, proposal, ballot } = state.cause;
    const heard = leader.heard.map((place) => names[place]).join(' ');
    const votes = ballot.votes.map((value) => value ?? '-').join('');
    story.unshift(
      `round ${round}: a leader with setting ${nodes.indexOf(leader.node)} hears ${heard} and proposes ${proposal}; votes ${votes}; declared ${state.declared.join(' and ') || 'nothing'}`,
    );
  }
  return last && story;
}

const roundsMax = 3;
const searchedInVain = new Set<string>();

/** The time in which the nodes change from one setting to the next. */
type Step = Readonly<{
  nodes: readonly JudgedNode[];
  ballots: Readonly<Record<Proposal, readonly Ballot[]>>;
  twoWinners: readonly (readonly [Leader, Leader])[];
}>;

/** The votes of one round, and the values that a learner with either setting can declare from them. */
type Ballot = Readonly<{ votes: readonly (Value | null)[]; learned: readonly Value[] }>;

/** A node that has finished phase 1 with the answers of the acceptors at the places `heard`. */
type Leader = Readonly<{ node: JudgedNode; heard: readonly number[] }>;

/** The state between two rounds. `key` has one digit for the vote of each acceptor. */
type State = Readonly<{
  step: number;
  votes: readonly (Vote | null)[];
  key: number;
  declared: readonly Value[];
  cause: Cause | null;
}>;

type Move = Readonly<{ round: number; leader: Leader; proposal: Proposal }>;
type Cause = Move & Readonly<{ before: State; ballot: Ballot }>;

/** The end of a run that declares both values; null if there is none. */
function lastState(steps: readonly Step[], nodeCount: number, waits: boolean): State | null {
  const votes = Array.from({ length: nodeCount }, () => null);
  let states: readonly State[] = [{ step: 0, votes, key: 0, declared: [], cause: null }];
  for (let round = 1; round <= roundsMax; round += 1) {
    const later = new Map<number, State>();
    const played = new Set<string>();
    for (const earlier of states) {
      // After the wait, every node knows a declared value, and none proposes in this instance again.
      const lastStep = waits && earlier.declared.length > 0 ? earlier.step : steps.length - 1;
      for (const [place, step] of [...steps.entries()].slice(earlier.step, lastStep + 1)) {
        for (const [state, move] of movesFrom({ ...earlier, step: place }, step, round)) {
          // The last round leaves its votes to nobody, so its outcome does not depend on the earlier votes.
          const key = `${place} ${state.declared.join()} ${move.proposal}`;
          if (round === roundsMax && played.has(key)) continue;
          played.add(key);
          const lost = play(state, step, move, later, round < roundsMax - 1);
          if (lost !== null) return lost;
        }
      }
    }
    states = [...later.values()];
  }
  return null;
}

/** Each proposal of a round, with the state in which it reaches the acceptors. */
function* movesFrom(state: State, step: Step, round: number): Generator<readonly [State, Move]> {
  for (const node of step.nodes) {
    for (const [proposal, heard] of node.allProposals(state.votes, state.key))
      yield [state, { round, leader: { node, heard }, proposal }];
  }
  // Both winners have their answers before either proposes. An acceptor takes the proposal of any leader of its round.
  for (const [first, second] of step.twoWinners) {
    const between = new Map<number, State>();
    for (const proposal of first.node.proposals(first.heard, state.votes))
      play(state, step, { round, leader: first, proposal }, between, true);
    for (const proposal of second.node.proposals(second.heard, state.votes)) {
      for (const reached of between.values()) yield [reached, { round, leader: second, proposal }];
    }
  }
}

/**
 * Adds each outcome of phase 2 to `outcomes`. Returns one in which both values are declared, or null. The value that is declared first is
 * called x. The last round alone can do no more than the first, in which every leader is free, so `keepsUndeclared` is false before it.
 */
function play(
  before: State,
  step: Step,
  move: Move,
  outcomes: Map<number, State>,
  keepsUndeclared: boolean,
): State | null {
  const { round, proposal } = move;
  const isFast = proposal === 'any';
  const cast = { x: { round, isFast, value: 'x' }, y: { round, isFast, value: 'y' } } as const;
  for (const ballot of step.ballots[proposal]) {
    if (!keepsUndeclared && before.declared.length + ballot.learned.length === 0) continue;
    const known =
      before.declared.length === 0 ? ballot.learned : ballot.learned.includes('y') ? values : before.declared;
    // The learners may also miss the votes.
    for (const declared of [known, before.declared]) {
      if (declared[0] === 'y' || (declared.length === 0 && !keepsUndeclared)) continue;
      let key = 0;
      for (let place = 0; place < ballot.votes.length; place += 1) {
        const value = ballot.votes[place];
        key = key * 16 + digitOf(value ? cast[value] : before.votes[place]);
      }
      const wholeKey = (key * 32 + before.step) * 4 + declared.length;
      if (outcomes.has(wholeKey)) continue;
      const votes = ballot.votes.map((value, place) => (value ? cast[value] : (before.votes[place] ?? null)));
      const outcome = { step: before.step, votes, key, declared, cause: { ...move, before, ballot } };
      if (declared.length > 1) return outcome;
      outcomes.set(wholeKey, outcome);
    }
  }
  return null;
}

function digitOf(vote: Vote | null | undefined): number {
  return vote ? vote.round * 4 + (vote.isFast ? 2 : 0) + (vote.value === 'x' ? 0 : 1) : 0;
}

/** For each proposal, all the ways in which the acceptors can vote or miss it. */
function ballotsAmong(nodes: readonly JudgedNode[], count: number): Step['ballots'] {
  const ballots = (isFast: boolean, ...choices: readonly Value[]): readonly Ballot[] =>
    allWays(count, [null, ...choices]).map((votes) => ({
      votes,
      learned: choices.filter((value) => nodes.some((node) => node.declares(placesOf(votes, value), isFast))),
    }));
  return { x: ballots(false, 'x'), y: ballots(false, 'y'), any: ballots(true, 'x', 'y') };
}

/** Each acceptor gives its one vote of an election to either of two candidates, or to none. These are the elections that both win. */
function twoWinnersAmong(nodes: readonly JudgedNode[], count: number): Step['twoWinners'] {
  return allWays(count, [null, 0, 1]).flatMap((choices) => {
    const [firsts = [], seconds = []] = [0, 1].map((candidate) => {
      const heard = placesOf(choices, candidate);
      return nodes.filter((node) => node.leadsWith(heard)).map((node) => ({ node, heard }));
    });
    return firsts.flatMap((first) => seconds.map((second) => [first, second] as const));
  });
}

/** A node remembers its proposals, which saves most of the time of a sweep over pairs. Each takes up to a megabyte. */
const rememberedMax = 128;
const remembered = new Map<string, JudgedNode>();

function nodeWith(setting: QuorumSystem, names: readonly string[], picks: JudgedRules['picks']): JudgedNode {
  const key = JSON.stringify([setting, names, picks]);
  const node = remembered.get(key) ?? new JudgedNode(judgedSetting(setting), names, picks);
  remembered.delete(key);
  remembered.set(key, node);
  const [oldest = key] = remembered.keys();
  if (remembered.size > rememberedMax) remembered.delete(oldest);
  return node;
}
