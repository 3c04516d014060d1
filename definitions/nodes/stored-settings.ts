/** Settings and definitions as runs store them. The values of their stand-ins stay in the environment of this command. */
import { foundSecrets, type Secrets, UsageError, type Variable, withoutStandIns, withStandIns } from '#foundation';
import type { Settings, SystemDefinition } from '../definition.ts';

type Choices = Pick<SystemDefinition, 'choices' | 'hunt'>;

/** A value of `--set`, as `key=value`, with a stand-in for its secret. */
export function storedSetting(setting: string, definition: Choices = {}): string {
  const [, key = '', value = ''] = /^([^=]*)=(.*)$/s.exec(setting) ?? [];
  // A suite gives stand-ins without knowing the choices.
  if (Object.hasOwn(definition.choices ?? {}, key)) return withSecretsBack(setting, `the setting "${key}"`);
  const secrets = foundSecrets({ variables: plainSettings({ [key]: value }, definition) });
  const isWhole = Object.values(secrets).some((secret) => secret.value === value && secret.kind !== 'public');
  const { text, variables } = withStandIns(value, isWhole ? { [key]: { value, kind: 'rare' } } : secrets, {
    of: 'SET',
    taken: process.env,
  });
  Object.assign(process.env, variables);
  return text === value ? setting : `${key}=${text}`;
}

/** The defaults of a definition under these values of `--set`, with stand-ins for their secrets. */
export function effectiveSettings(definition: SystemDefinition, set: readonly string[]): Settings {
  const defaults = Object.entries(definition.settings ?? {}).map(([key, value]) => `${key}=${value}`);
  return Object.fromEntries([...defaults, ...set].map((one) => storedSetting(one, definition).split(/=(.*)/s, 2)));
}

/** The settings that may be secrets. One with a list of values only chooses among them. */
export function plainSettings(settings: Settings, { choices = {}, hunt }: Choices): readonly Variable[] {
  return Object.entries(settings).filter(([key]) => !(key in choices) && !(key in (hunt?.settings ?? {})));
}

/** Lets the stored copy of a definition with this text work too, as `retest` and `export` need it. */
export function keepForStandIns(text: string, secrets: Secrets): void {
  for (const [variable, value] of Object.entries(withStandIns(text, secrets).variables))
    process.env[variable] ??= value;
}

/** `owner`: of the text, for the message. @throws UsageError for a stand-in whose variable is not set */
export function withSecretsBack(text: string, owner: string): string {
  return withoutStandIns(text, (variable) => {
    const value = process.env[variable];
    if (value !== undefined) return value;
    throw new UsageError(`${owner} had a secret, which was not stored. Run "export ${variable}=..." first.`);
  });
}

/** @throws UsageError */
export function settingsWithSecrets(settings: Settings): Settings {
  return Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [key, withSecretsBack(value, `the setting "${key}"`)]),
  );
}
