import { launchOf, originOfLaunch } from '#definitions';
import type { ProgramOrigin } from '#interfaces';
import { loadDefinition } from './load-definition.ts';

/** Where the program comes from that a definition runs in an environment. Starts nothing. @throws UsageError */
export async function programOrigin(
  source: string,
  {
    environment,
    ...given
  }: Readonly<{ environment: string; set: Readonly<Record<string, string>>; image: string | null }>,
): Promise<ProgramOrigin & Readonly<{ runsImages: boolean }>> {
  const launch = launchOf(await loadDefinition(source), environment, given);
  return { ...(await originOfLaunch(launch)), runsImages: launch.form === 'image' };
}
