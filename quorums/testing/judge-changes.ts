import * as quorums from '../internal.ts';
import type { Pair } from './judged-pairs.ts';
import { type JudgedRules, losingRun } from './losing-run.ts';

/** The calculation that is judged. */
export type Calculation = Pick<typeof quorums, 'examineSideBySide' | 'changeSteps' | 'pickNeededBy'>;

/** How the calculation has done. Each list has one line for each wrong answer. */
export type Score = {
  /** One for each pair, kind of rounds, and value of `picks` including none. */
  verdicts: number;
  /** How many of them are safe, at least by one rule. */
  safeVerdicts: number;
  calledSafe: string[];
  calledUnsafe: string[];
  /** The pairs with at least one wrong verdict. */
  wrongPairs: number;
  /** The advised sequences of two or more steps. */
  sequences: number;
  wrongSequences: string[];
};

const rules = ['threshold', 'most-votes'] as const;

/** Compares each verdict on these changes, and each advised sequence, with the runs that `losingRun` finds. */
export function judgeChanges(pairs: readonly Pair[], calculation: Calculation = quorums): Score {
  const score: Score = {
    verdicts: 0,
    safeVerdicts: 0,
    calledSafe: [],
    calledUnsafe: [],
    wrongPairs: 0,
    sequences: 0,
    wrongSequences: [],
  };
  const judged = new Map<string, readonly string[] | null>();
  const lossIn = (settings: readonly quorums.QuorumSystem[], by: JudgedRules): readonly string[] | null => {
    const texts = settings.map((setting) => JSON.stringify(setting));
    // Two settings have the same runs in both directions, and only fast rounds need a rule to pick.
    const key = `${(texts.length === 2 ? texts.toSorted() : texts).join()} ${by.rounds} ${settings.some(quorums.usesFastRounds) && by.picks}`;
    if (!judged.has(key)) judged.set(key, losingRun(settings, by));
    return judged.get(key) ?? null;
  };
  for (const [today, candidate] of pairs) {
    const wrongBefore = score.calledSafe.length + score.calledUnsafe.length;
    for (const rounds of ['owned', 'elected'] as const) {
      if ([today, candidate].some((end) => quorums.examineQuorums(end, { rounds }).safety !== 'safe')) continue;
      for (const stated of [...rules, null]) {
        const model: quorums.QuorumModel = { rounds, ...(stated !== null && { picks: stated }) };
        const possible = stated === null ? rules : [stated];
        /** Null: the answer calls `settings` safe by exactly the rules that lose no write. */
        const mistake = (
          settings: readonly quorums.QuorumSystem[],
          safeBy: readonly quorums.Picks[],
        ): Mistake | null => {
          const named = `${settings.map(quorums.systemText).join(' -> ')}, ${rounds}, picks ${stated ?? 'not stated'}`;
          const runs = possible.map((picks) => ({ picks, run: lossIn(settings, { rounds, picks }) }));
          const lost = runs.find(({ picks, run }) => run !== null && safeBy.includes(picks));
          if (lost?.run) return { list: 'calledSafe', text: `${named}: ${lost.run.join('. ')}` };
          return runs.some(({ picks, run }) => run === null && !safeBy.includes(picks))
            ? { list: 'calledUnsafe', text: `${named}: no run loses a write` }
            : null;
        };
        const { safety, needsPick } = calculation.examineSideBySide(today, candidate, model);
        const wrong = mistake([today, candidate], safety !== 'safe' ? [] : needsPick ? [needsPick] : possible);
        score.verdicts += 1;
        if (possible.some((picks) => lossIn([today, candidate], { rounds, picks }) === null)) score.safeVerdicts += 1;
        if (wrong !== null) score[wrong.list].push(wrong.text);
        const way = [today, ...(calculation.changeSteps(today, candidate, model) ?? [])];
        if (way.length <= 2) continue;
        const needed = calculation.pickNeededBy(way, model);
        const wrongWay = mistake(way, needed ? [needed] : possible);
        score.sequences += 1;
        if (wrongWay !== null) score.wrongSequences.push(wrongWay.text);
      }
    }
    if (score.calledSafe.length + score.calledUnsafe.length > wrongBefore) score.wrongPairs += 1;
  }
  return score;
}

type Mistake = Readonly<{ list: 'calledSafe' | 'calledUnsafe'; text: string }>;
