import { finalChecker, type RunFacts } from '#harness/judge';

/** Summarizes an invalid run: whether clients were harmed, and the instance at fault. */
export function violationContext({ verdicts, system }: RunFacts): readonly string[] {
  const [history] = verdicts;
  const first = verdicts.find(({ verdict }) => verdict.kind === 'invalid');
  return [
    first?.checker === finalChecker
      ? `The command of "${finalChecker}" found the violation, after all faults had ended.`
      : clientSentences[history?.verdict.kind ?? 'unknown'],
    ...(system.violation === null
      ? []
      : [
          `Protocol: the first violation is in instance ${system.violation.name ?? system.violation.instance}. Its votes are below.`,
        ]),
  ];
}

const clientSentences = {
  invalid: 'Clients: some got answers that contradict each other. These operations are below.',
  valid: 'Clients: no operation shows a violation. The violation was detected inside the nodes.',
  unknown: 'Clients: the checker could not decide whether their answers were right.',
} as const;
