import { strongestVerdict } from '#checker';
import { UsageError } from '#foundation';
import { checkClaims } from '#systems';
import { exitStatus } from '../judge/exit-status.ts';
import { askedSystem } from './quorum/asked-system.ts';

/** Checks the nodes' claims against their quorums, prints the verdicts and returns the exit status. */
export async function checkClaimsFile(
  file: string,
  quorums: string | undefined,
  { isJson }: Readonly<{ isJson: boolean }>,
): Promise<number> {
  if (quorums === undefined) throw new UsageError('--claims needs the quorums: add --quorums, such as 5/3/3/4.');
  const verdicts = await checkClaims(file, askedSystem(quorums, {}));
  const verdict = strongestVerdict(verdicts.map((one) => one.verdict.kind));
  process.stdout.write(isJson ? `${JSON.stringify({ version: 1, verdict, verdicts })}\n` : textOf(verdict, verdicts));
  return exitStatus[verdict];
}

function textOf(verdict: string, verdicts: Awaited<ReturnType<typeof checkClaims>>): string {
  const deciding = verdicts.filter((one) => one.verdict.kind === verdict);
  const sentences = deciding.flatMap(({ checker, verdict: one }) =>
    (one.kind === 'unknown' ? one.reasons : one.evidence).map((sentence) => `  - ${checker}: ${sentence}`),
  );
  return [`${verdict.toUpperCase()}: claims of promises, votes and choices`, ...sentences, ''].join('\n');
}
