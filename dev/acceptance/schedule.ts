import { caseNames } from './case-files.ts';

/** One job of `.github/workflows/acceptance.yml`: the full form of a case, or of one part of it. */
export type ScheduledTurn = Readonly<{ name: string; part: string; needsCgroupV1: boolean }>;

/** Cases that take hours are split into this many turns, because GitHub ends a job after six hours. */
export const partCounts: Readonly<Record<string, number>> = {
  'crossed-checks': 8,
  findings: 6,
  'manual-rest': 3,
  rollout: 3,
};

/** The turns of the weekly rota. They hold up no commit, so they include the cases that are long or depend on chance. */
export function scheduledTurns(): readonly ScheduledTurn[] {
  return caseNames().flatMap((name) => {
    const count = partCounts[name] ?? 1;
    const needsCgroupV1 = name.startsWith('kubernetes-');
    return Array.from({ length: count }, (_, index) => ({ name, part: `${index + 1}/${count}`, needsCgroupV1 }));
  });
}

/** Whether a text has the form `2/8`, and names one of its parts. */
export function isPart(text: string): boolean {
  const [, number, count] = /^([1-9]\d*)\/(\d+)$/.exec(text) ?? [];
  return Number(number) <= Number(count);
}

/** The tests of a case are dealt out to its parts like cards. `index` counts them from 0. */
export function isInPart(index: number, part: string): boolean {
  const [number = 1, count = 1] = part.split('/').map(Number);
  return index % count === number - 1;
}
