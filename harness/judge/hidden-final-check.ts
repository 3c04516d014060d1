import { hiddenSecrets, type Secrets } from '#foundation';
import type { CommandEnd, SeenFinalCheck } from '#interfaces';
import { judgeFinalCheck } from './judge-final-check.ts';
import { hiddenInResult } from './true-values.ts';

/** What a run stores of the check of `eventually`. If its output would be judged differently without the secrets, it has the verdicts too. Pure. */
export function hiddenFinalCheck(
  seen: SeenFinalCheck,
  run: Parameters<typeof judgeFinalCheck>[1],
  secrets: Secrets = {},
): SeenFinalCheck {
  if ('skipped' in seen || Object.keys(secrets).length === 0) return seen;
  const hiddenEnd = (end: CommandEnd | null): CommandEnd | null =>
    end && { ...end, stdout: hiddenSecrets(end.stdout, secrets), stderr: hiddenSecrets(end.stderr, secrets) };
  const { last, test } = seen;
  const hidden = { ...seen, last: hiddenEnd(last), ...(test && { test: { ...test, first: hiddenEnd(test.first) } }) };
  const verdicts = judgeFinalCheck(seen, run);
  const isSame = judgeFinalCheck(hidden, run)[0]?.verdict.kind === verdicts[0]?.verdict.kind;
  return isSame ? hidden : { ...hidden, verdicts: hiddenInResult(verdicts, secrets) };
}
