import { strongestVerdict } from '#checker';
import { shellQuoted, UsageError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { examineQuorums } from '#quorums';
import { checkClaims } from '#systems';
import { isStandardInput, withStandardInput } from './check-standard-input.ts';
import { askedSystem } from './quorum/asked-system.ts';

/** Checks the nodes' claims against their quorums, prints the verdicts and returns the exit status. */
export async function checkClaimsFile(
  file: string,
  quorums: string | undefined,
  { signal, isJson }: Readonly<{ signal: AbortSignal; isJson: boolean }>,
): Promise<number> {
  if (quorums === undefined) throw new UsageError('--claims needs the quorums: add --quorums, such as 5/3/3/4.');
  const system = askedSystem(quorums, {});
  const verdicts = await (isStandardInput(file)
    ? withStandardInput(file, signal, (copy) => checkClaims(copy, system))
    : checkClaims(file, system));
  if (signal.aborted) return exitStatus.unknown; // the input may be incomplete
  const { safety } = examineQuorums(system);
  const command = `ballotproof quorum check ${shellQuoted(quorums)}`;
  const warnings =
    safety === 'safe'
      ? []
      : [
          `The quorums ${safety === 'unsafe' ? 'are unsafe' : 'may be unsafe'}: they can choose two values even if every node follows the rules. The verdict covers only the recorded claims. See "${command}".`,
        ];
  const verdict = strongestVerdict(verdicts.map((one) => one.verdict.kind));
  process.stdout.write(
    isJson
      ? `${JSON.stringify({ version: 1, verdict, verdicts, safety, warnings })}\n`
      : textOf(verdict, verdicts, warnings),
  );
  return exitStatus[verdict];
}

function textOf(
  verdict: string,
  verdicts: Awaited<ReturnType<typeof checkClaims>>,
  warnings: readonly string[],
): string {
  const deciding = verdicts.filter((one) => one.verdict.kind === verdict);
  const sentences = deciding.flatMap(({ checker, verdict: one }) =>
    (one.kind === 'unknown' ? one.reasons : one.evidence).map((sentence) => `  - ${checker}: ${sentence}`),
  );
  return [
    `${verdict.toUpperCase()}: claims of promises, votes and choices`,
    ...sentences,
    ...warnings.map((warning) => `Warning: ${warning}`),
    '',
  ].join('\n');
}
