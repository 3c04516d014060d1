import type { StoredPlan } from '#harness/plan';
import { plannedScenes } from '#nemesis';
import { upgradeEpisodeList } from './episode-names.ts';

type Faults = Pick<StoredPlan, 'schedule' | 'nemesis' | 'episodes'>;
type Planned = Faults & Readonly<{ system?: Readonly<{ isForeign?: boolean }> }>;
type Step = StoredPlan['schedule'][number];

/** The faults of a stored plan, with today's names and scenes. */
export function upgradeSchedule({ schedule, nemesis, episodes, system }: Planned): Partial<Faults> {
  // `quorum-change` was typed as `quorums`, which is still its kind. An action or a custom fault may have that name too.
  const changesQuorums = JSON.stringify(schedule).includes('"kind":"quorums"');
  return {
    // Nobody can hold the messages of nodes that are defined elsewhere, so those had stages.
    schedule: system?.isForeign === true ? schedule : schedule.map(withDrawnScenes),
    ...(changesQuorums && { nemesis: nemesis.replaceAll(/(?<=^ *|[,+] *)quorums(?= *(?:[,+]|$))/g, 'quorum-change') }),
    ...(episodes !== undefined && { episodes: upgradeEpisodeList(episodes) }),
  };
}

/** A choice with a `rival` stood for scripted scenes. */
function withDrawnScenes(step: Step, window: number): Step {
  const { plan } = step;
  if (plan.on !== 'quorums' || plan.scenes !== undefined || !('rival' in plan.choice)) return step;
  const drawn = plannedScenes(plan.choice.variant, plan);
  return drawn === undefined ? step : { ...step, plan: { ...plan, scenes: { ...drawn, seed: window } } };
}
