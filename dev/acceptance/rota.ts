/**
 * The cases that CI runs by turns for each commit, with the approximate seconds of their short form on two idle cores.
 *
 * A failure here stops all work, so a case must give the same result on a slow machine and on a fast one. That rules out the cases
 * that compare speeds or limit a duration, and those whose real nodes have to hit a bug by chance. The others are left out because they
 * have no short form, download from elsewhere than the package mirrors, or only repeat what `npm test` has just shown. Every case also has
 * a turn in `schedule.ts`.
 */
export const rota: Readonly<Record<string, number>> = {
  'in-memory-cluster': 40,
  'unsafe-quorums': 5,
  'replayed-runs': 40,
  'small-scopes': 15,
  'shrunk-workloads': 80,
  leases: 10,
  specification: 35,
  variants: 5,
  'manual-containers': 100,
  'compose-features': 60,
  'manual-processes': 75,
  'named-processes': 80,
  'oldest-vitest': 45,
  'manual-programs': 80,
  'manual-others': 70,
  'manual-faults': 70,
  'manual-paxos': 45,
  'manual-races': 30,
  'compose-endings': 100,
  'upgraded-images': 70,
  'certified-change': 80,
  'crossed-checks': 100,
};

/** The time for the cases of one commit. */
export const budgetSeconds = 120;

/** The cases for a commit: its hash selects the first, and those of the following ones that still fit fill the budget. */
export function turnOf(commit: string): readonly string[] {
  const cases = Object.entries(rota);
  const first = Number.parseInt(commit.slice(0, 8), 16) % cases.length;
  const turn: string[] = [];
  let secondsLeft = budgetSeconds;
  for (const [name, seconds] of [...cases.slice(first), ...cases.slice(0, first)]) {
    if (seconds > secondsLeft) continue;
    turn.push(name);
    secondsLeft -= seconds;
  }
  return turn;
}
