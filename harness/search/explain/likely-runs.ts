/**
 * Each question of a search depends on the answers before it, so a search asks one at a time. To keep other cores busy, it is rehearsed
 * with guessed answers, and the runs that most rehearsals ask for start early. The search itself never sees a guess.
 */
import { type Asked, type Experiment, type Experimenter, keyOf } from './experimenter.ts';

export type Rehearsal = Readonly<{
  /** It must ask the same questions after the same answers, and change nothing outside. */
  search: (lab: Experimenter) => Promise<unknown>;
  budget: number;
  /** Undefined: that run has not ended. */
  known: (asked: Asked) => Experiment | undefined;
  guessed: (asked: Asked, outcome: 'fails' | 'passes') => Experiment;
}>;

/** A run starts early if it is needed with this chance, and a sequence of guesses is followed down to that one. */
const chances = { toStart: 0.45, toFollow: 0.04 } as const;
const guessesMax = 5;

class Unanswered extends Error {}

/** The runs that the search will probably ask for and that have not ended, the most likely first. */
export async function likelyRuns(rehearsal: Rehearsal): Promise<readonly Asked[]> {
  const wanted = new Map<string, Readonly<{ asked: Asked; chance: number }>>();
  const paths = [{ guesses: [] as readonly boolean[], chance: 1 }];
  for (const { guesses, chance } of paths) {
    const asked = chance < chances.toFollow ? null : await nextQuestion(rehearsal, guesses);
    if (asked === null || (asked.needsCourse === true && guesses.length > 0)) continue;
    wanted.set(keyOf(asked), { asked, chance: chance + (wanted.get(keyOf(asked))?.chance ?? 0) });
    const { failing = 0.5 } = asked;
    if (guesses.length < guessesMax)
      paths.push(
        { guesses: [...guesses, true], chance: chance * failing },
        { guesses: [...guesses, false], chance: chance * (1 - failing) },
      );
  }
  return [...wanted.values()]
    .filter(({ chance }) => chance >= chances.toStart)
    .toSorted((one, other) => Math.round(100 * other.chance) - Math.round(100 * one.chance))
    .map(({ asked }) => asked);
}

/** `guesses`: whether each of the next unknown runs fails. Null: the search ends with them. */
async function nextQuestion(
  { search, budget, known, guessed }: Rehearsal,
  guesses: readonly boolean[],
): Promise<Asked | null> {
  const unused = [...guesses];
  const given = new Map<string, Experiment>();
  let next: Asked | null = null;
  const guess = (asked: Asked): Experiment => {
    if (unused.length > 0) return guessed(asked, unused.shift() === true ? 'fails' : 'passes');
    next = asked;
    throw new Unanswered();
  };
  await search({
    left: () => [...given.values()].reduce((left, { cost }) => left - cost, budget),
    repeats: async () => true,
    run: async (plan, _question, options) => {
      const asked = { plan, ...options };
      const answer = given.get(keyOf(asked)) ?? known(asked) ?? guess(asked);
      given.set(keyOf(asked), answer);
      return answer;
    },
  }).catch((error: unknown) => {
    if (!(error instanceof Unanswered)) throw error;
  });
  return next;
}
