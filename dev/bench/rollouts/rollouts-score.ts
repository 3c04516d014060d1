import type { Side } from './rollouts-options.ts';

export type CertifiedAnswer = 'NO OBJECTION FOUND' | 'DO NOT' | 'NOT ENOUGH EVIDENCE' | 'FAILED';
export type ScoredRow = Readonly<{ side: Side; answer: CertifiedAnswer; cpuMs: number }>;

const answersByStatus = ['NO OBJECTION FOUND', 'DO NOT', 'NOT ENOUGH EVIDENCE'] as const;

/** The sums. The goal: seven of eight flawed stores get DO NOT, none passes, and all twins pass. */
export function rolloutsScore(rows: readonly ScoredRow[]): Readonly<{ lines: readonly string[]; isGood: boolean }> {
  const [flaws, twins] = [rows.filter(({ side }) => side === 'flaw'), rows.filter(({ side }) => side === 'twin')];
  const lines = [
    ...(flaws.length === 0 ? [] : [`Flawed stores: ${sums(flaws)}`]),
    ...(twins.length === 0 ? [] : [`Twins: ${sums(twins)}`]),
  ];
  const isGood =
    8 * counted(flaws, 'DO NOT') >= 7 * flaws.length &&
    counted(flaws, 'NO OBJECTION FOUND') + counted(flaws, 'FAILED') === 0 &&
    counted(twins, 'NO OBJECTION FOUND') === twins.length;
  return { lines, isGood };
}

/** A command that has crashed may exit with status 1 too, so the first line has to agree. */
export function answerOf(exitStatus: number | undefined, firstLine: string): CertifiedAnswer {
  const answer = answersByStatus[exitStatus ?? -1];
  return answer !== undefined && firstLine.startsWith(answer) ? answer : 'FAILED';
}

function sums(rows: readonly ScoredRow[]): string {
  const parts = [...answersByStatus, 'FAILED' as const].map((answer) => `${counted(rows, answer)} ${answer}`);
  const cpuMs = rows.reduce((sum, row) => sum + row.cpuMs, 0);
  return `of ${rows.length}, ${parts.join(', ')}; ${Math.round(cpuMs / 1000)} CPU s.`;
}

function counted(rows: readonly ScoredRow[], answer: CertifiedAnswer): number {
  return rows.filter((row) => row.answer === answer).length;
}
