import { composeSources, launchOf, originOfLaunch, readSecrets, secretsOfRun } from '#definitions';
import { type Secrets, textIn, withoutSecrets } from '#foundation';
import type { ProgramOrigin } from '#interfaces';
import { loadDefinition } from './load-definition.ts';

/** Where the program comes from that a definition runs in an environment, and the secrets that its build may print. Starts nothing. @throws UsageError */
export async function programOrigin(
  source: string,
  {
    environment,
    ...given
  }: Readonly<{ environment: string; set: Readonly<Record<string, string>>; image: string | null }>,
): Promise<ProgramOrigin & Readonly<{ runsImages: boolean; secrets: Secrets; text: string }>> {
  const loaded = await loadDefinition(source);
  const { name, definition } = loaded;
  const launch = launchOf(loaded, environment, given);
  const found = secretsOfRun(loaded, { set: given.set, nodes: [], composed: await composeSources(name, definition) });
  const secrets = { ...found, ...readSecrets(name, definition) };
  const text = withoutSecrets(textIn(source), secrets);
  return { ...(await originOfLaunch(launch)), runsImages: launch.form === 'image', secrets, text };
}
