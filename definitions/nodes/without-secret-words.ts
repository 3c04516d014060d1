import { hiddenSecrets, type Secrets } from '#foundation';
import type { RunPlan } from '#harness/plan';

/** A request in `--when`, in a cue, or in the name of an episode. */
const request = /^(answer:(?:[^:]+:){3}|[^>:]+>[^>:]+:)(.+)$/s;

/** Earlier releases named a request by its first words, so their plans and test files may have a password. Such a name ends before it here. */
export function withoutSecretWords<Plan extends RunPlan>(plan: Plan, secrets: Secrets): Plan {
  if (!plan.schedule.steps.some(({ cue }) => cue?.on === 'answer')) return plan;
  const cut = (entry: string): string => {
    const [, head, tail = ''] = request.exec(entry) ?? [];
    const words = tail.split(/(?=[ +])/);
    const end = words.findIndex(
      (word, at) =>
        hiddenSecrets(word, secrets) !== word || (/^.?AUTH$/.test(words[at - 1] ?? '') && word.slice(1) !== 'then'),
    );
    return end < 0 ? entry : `${head}${words.slice(0, end).join('')}`;
  };
  const { system: _system, ...others }: RunPlan & Readonly<{ system?: unknown }> = plan;
  const text = JSON.stringify(others);
  const cleaned = JSON.stringify(others, (_key, value: unknown) =>
    typeof value === 'string' ? value.split(',').map(cut).join() : value,
  );
  return cleaned === text ? plan : { ...plan, ...JSON.parse(cleaned) };
}
