import type { WriteCase } from '#quorums';
import type { Price } from './price.ts';

/** The names of the cases in reports, in the order of the tables. */
export const writeNames: Readonly<Record<WriteCase, string>> = {
  leaderCrashed: 'writes',
  leaderAlive: 'writes if the leader lives',
  leaderAliveRevised: 'writes with revised recovery',
  classicRound: 'writes in a classic round',
};

/** The cases that a table shows. Without fast rounds, the last two would repeat the second. */
export function shownCases(hasFastRounds: boolean): readonly WriteCase[] {
  return ['leaderCrashed', 'leaderAlive', ...(hasFastRounds ? (['leaderAliveRevised', 'classicRound'] as const) : [])];
}

/** Explains the cases that exist only with fast rounds. */
export const fastRoundNotes: readonly string[] = [
  'The fast path works until a collision. The leader needs a phase-1 quorum to recover it, or to begin a classic round.',
  'Revised recovery: the leader lives, and recovers from as few reports as settle a collision, as the built-in node does.',
];

/** `Writes survive 1 crash, or 3 if the leader lives.` */
export function writesSentence({ writes }: Price): string {
  const any = writes.leaderCrashed.crashesSurvived;
  const withLeader = writes.leaderAlive.crashesSurvived;
  if (any === null) return 'It is too expensive to compute how many crashes writes survive.';
  const more = withLeader === null || withLeader === any ? '' : `, or ${withLeader} if the leader lives`;
  return `Writes survive ${crashesText(any)}${more}.`;
}

/** How a change affects the crashes that writes survive. `isLoss`: they survive fewer in some case. */
export type WritesChange = Readonly<{ isLoss: boolean; sentence: string }>;

/** Compares the crashes that writes survive in normal operation. `name` stands for the new quorums in the sentence. */
export function writesChange(today: Price, candidate: Price, name: string): WritesChange {
  const [any, withLeader, revised] = (['leaderCrashed', 'leaderAlive', 'leaderAliveRevised'] as const).map((one) =>
    changeOf(today.writes[one].crashesSurvived, candidate.writes[one].crashesSurvived),
  );
  if (any === undefined)
    return { isLoss: false, sentence: 'It is not known whether writes survive as many crashes as before.' };
  const sentences = [`With ${name}, writes survive ${any.words}.`];
  if (withLeader !== undefined && withLeader.words !== any.words)
    sentences.push(`If the leader lives, they survive ${withLeader.words}.`);
  // Few stores have the revision, so its gain would promise too much here.
  if (revised?.isLoss === true && revised.words !== withLeader?.words)
    sentences.push(`With revised recovery, they survive ${revised.words}.`);
  return { isLoss: [any, withLeader, revised].some((one) => one?.isLoss), sentence: sentences.join(' ') };
}

function changeOf(was: number | null, will: number | null): Readonly<{ isLoss: boolean; words: string }> | undefined {
  if (was === null || will === null) return undefined;
  if (was === will) return { isLoss: false, words: `${crashesText(will)}, as before` };
  return { isLoss: will < was, words: `${will < was ? 'fewer' : 'more'} crashes: ${will} instead of ${was}` };
}

/** `no crash`, `1 crash`, `2 crashes`. */
export function crashesText(count: number): string {
  if (count === 0) return 'no crash';
  return count === 1 ? '1 crash' : `${count} crashes`;
}
