import { hiddenSecrets, type Secrets } from '#foundation';
import type { RunPlan } from '#harness/plan';

/** A request in `--when`, in a cue, or in the name of an episode. */
const request = /^(answer:(?:[^:]+:){3}|[^>:]+>[^>:]+:)(.+)$/s;

/**
 * Earlier releases named a request by its first words, which may have a password. Here such a name ends before a secret, and after
 * `AUTH`. `entry`: of `--when` or `--episodes`, or the text of a cue. Any other text stays as it is.
 */
export function upgradeRequestName(entry: string, secrets: Secrets = {}): string {
  const [, head, tail = ''] = request.exec(entry) ?? [];
  const words = tail.split(/(?=[ +])/);
  const end = words.findIndex(
    (word, at) =>
      hiddenSecrets(word, secrets) !== word || (/^.?AUTH$/.test(words[at - 1] ?? '') && word.slice(1) !== 'then'),
  );
  return end < 0 ? entry : `${head}${words.slice(0, end).join('')}`;
}

/** The same for all names in a plan or a test file. Only its definition knows the secrets, so this follows the loading of that. */
export function upgradeRequestNames<Plan extends RunPlan>(plan: Plan, secrets: Secrets): Plan {
  if (!plan.schedule.steps.some(({ cue }) => cue?.on === 'answer')) return plan;
  const { system: _system, ...others }: RunPlan & Readonly<{ system?: unknown }> = plan;
  const text = JSON.stringify(others);
  const cleaned = JSON.stringify(others, (_key, value: unknown) =>
    typeof value === 'string' ? value.replaceAll(/[^,]+/g, (entry) => upgradeRequestName(entry, secrets)) : value,
  );
  return cleaned === text ? plan : { ...plan, ...JSON.parse(cleaned) };
}
