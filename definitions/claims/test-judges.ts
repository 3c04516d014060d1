import type { ClaimedRun, JournalClaim, TraceClaim } from '#checker';
import type { NamedVerdict } from '#interfaces';
import { cardinalityFamily } from '#quorums';

type Judges = (run: ClaimedRun) => readonly NamedVerdict[];

type Ballot = Omit<Extract<TraceClaim, { kind: 'decided' }>, 'kind' | 'voters'>;

const nodes: readonly string[] = ['n1', 'n2', 'n3', 'n4', 'n5'];
const family = cardinalityFamily({ nodes: 5, phase1: 3, classic: 3, fast: 4 });
const classic = { instance: 1, round: 10, roundKind: 'classic', value: 'a' } as const;
const fast = { instance: 2, round: 11, roundKind: 'fast', value: 'b' } as const;

/** How many of the nodes vote in each of these rounds, and how many of them one learner counts. */
type Story = Readonly<{
  voting: readonly Readonly<{ vote: Ballot; voters: number }>[];
  counted: readonly Readonly<{ vote: Ballot; voters: number }>[];
  /** The round that every node promises before it votes. */
  promised?: number;
}>;

const sound: Story = {
  voting: [
    { vote: classic, voters: 3 },
    { vote: fast, voters: 4 },
  ],
  counted: [
    { vote: classic, voters: 3 },
    { vote: fast, voters: 4 },
  ],
};

const broken: Readonly<Record<string, Story>> = {
  'a classic round that was decided with too few votes': { ...sound, counted: [{ vote: classic, voters: 2 }] },
  'a fast round that was decided with too few votes': { ...sound, counted: [{ vote: fast, voters: 3 }] },
  'a vote that was counted and never cast': { ...sound, counted: [{ vote: classic, voters: 4 }] },
  'votes below a promise': { ...sound, promised: 20 },
  'two chosen values': {
    ...sound,
    voting: [...sound.voting, { vote: { ...classic, round: 20, value: 'c' }, voters: 3 }],
  },
};

/** Tests the checkers on small synthetic runs, one correct and the others broken. Returns their mistakes. */
export function testJudges(judges: Judges): readonly string[] {
  const accuse = (story: Story): boolean => judges(runOf(story)).some(({ verdict }) => verdict.kind === 'invalid');
  return [
    ...(judges(runOf(sound)).every(({ verdict }) => verdict.kind === 'valid') ? [] : ['a sound run']),
    ...Object.entries(broken).flatMap(([name, story]) => (accuse(story) ? [] : [name])),
  ];
}

function runOf({ voting, counted, promised = 0 }: Story): ClaimedRun {
  return {
    nodes,
    family,
    journals: nodes.map((node, place) => ({ node, state: 'complete', records: recordsOf(place, voting, promised) })),
    traces: nodes.map((node, place) => ({
      node,
      state: 'complete',
      events:
        place === 0
          ? counted.map(({ vote, voters }) => ({ kind: 'decided', ...vote, voters: nodes.slice(0, voters) }))
          : [],
    })),
  };
}

function recordsOf(place: number, voting: Story['voting'], promised: number): readonly JournalClaim[] {
  const votes = voting.filter(({ voters }) => place < voters).map(({ vote }) => ({ kind: 'vote' as const, ...vote }));
  const promise = { kind: 'promise', round: promised } as const;
  return [...(promised === 0 ? [] : [promise]), ...votes].map((claim, record) => ({ record, ...claim }));
}
