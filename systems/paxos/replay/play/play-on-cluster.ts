import type { Interrupts } from '#cli';
import { runWithProgress } from '#cli';
import { UsageError } from '#foundation';
import { readObservations } from '#harness/run';
import type { SimJudge, SimScenario } from '#simulator';
import { paxosTest } from '../../paxos.ts';
import { convictors } from '../break/break-result.ts';
import { playPlan } from './play-plan.ts';
import { playScript } from './play-script.ts';
import { unseenOnNodes } from './simulate-as-on-nodes.ts';

/** The result of one try. */
export type Played = Readonly<{
  verdict: string;
  convictedBy: readonly string[];
  happened: number;
  of: number;
  /** The first step that did not happen as written. null: all did. */
  astray: string | null;
  directory: string;
}>;

/** The environment, the directory for stored runs, and the interrupts that end them. */
export type PlayPlace = Readonly<{ environment: string; store: string; interrupts: Interrupts }>;

/** Plays a scenario on real nodes several times. @throws UsageError if real nodes cannot play it */
export async function playOnCluster(
  scenario: SimScenario,
  { tries, ...place }: PlayPlace & Readonly<{ tries: number }>,
): Promise<readonly Played[]> {
  const { objection } = playScript(scenario);
  if (objection !== null) {
    throw new UsageError(`this scenario cannot be played on ${place.environment}: ${objection}.`);
  }
  const played: Played[] = [];
  for (let left = tries; left > 0 && !place.interrupts.stop.aborted; left -= 1) {
    played.push(await playOnce(scenario, place));
  }
  return played;
}

/** Plays a scenario on real nodes once. `mutant`: the rule to break, instead of the scenario's mutant. */
export async function playOnce(
  scenario: SimScenario,
  { environment, store, interrupts }: PlayPlace,
  { mutant = scenario.mutant }: Readonly<{ mutant?: string | null }> = {},
): Promise<Played> {
  const plan = playPlan(scenario, { name: 'played', environment, mutant });
  const { judgement, files } = await runWithProgress(paxosTest(plan), { store, interrupts });
  const steps = readObservations(files)?.steps ?? [];
  return {
    verdict: judgement.verdict,
    convictedBy: convictors(judgement),
    happened: steps.filter(({ missing }) => missing.length === 0).length,
    of: steps.length,
    astray: steps.find(({ missing }) => missing.length > 0)?.step ?? null,
    directory: files.directory,
  };
}

/** The results of all tries as text. `judges`: the oracles and checkers that found the violation in the simulator. */
export function playedLines(
  played: readonly Played[],
  environment: string,
  judges: readonly SimJudge[],
): readonly string[] {
  const reproduced = played.filter(({ verdict }) => verdict === 'invalid').length;
  const asWritten = played.filter(({ happened, of }) => happened === of).length;
  const blind = judges.map((judge) => unseenOnNodes.get(judge)).find((words) => words !== undefined);
  return [
    `On ${environment}: reproduced in ${reproduced} of ${played.length} tries; all steps happened as written in ${asWritten}`,
    ...(blind === undefined || reproduced === played.length ? [] : [`  ${blind}`]),
    ...played.map(({ verdict, convictedBy, happened, of, astray, directory }) => {
      const first = astray === null ? '' : `, first deviation: ${astray}`;
      const by = convictedBy.length === 0 ? '' : ` by ${convictedBy.join(', ')}`;
      return `  ${verdict.toUpperCase()}${by}; ${happened} of ${of} steps happened as written${first}. Files: ${directory}`;
    }),
  ];
}
