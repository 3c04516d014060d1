import { type Secrets, UsageError } from '#foundation';
import type { Settings, SystemDefinition } from './definition.ts';

/** The values of a definition's secrets, from the environment of this program. @throws UsageError for one that is not set */
export function readSecrets(name: string, { secrets = [] }: Pick<SystemDefinition, 'secrets'>): Secrets {
  return Object.fromEntries(
    secrets.map((variable) => {
      const value = process.env[variable];
      if (value !== undefined && value !== '') return [variable, value];
      throw new UsageError(
        `${name} needs the secret ${variable}, but it is not set in the environment. Run "export ${variable}=..." first.`,
      );
    }),
  );
}

/**
 * Shell variable references that replace secrets in a command. The container's shell expands them, because commands are
 * kept with the run.
 */
export function shellReferences(secrets: Secrets): Settings {
  return Object.fromEntries(Object.keys(secrets).map((variable) => [variable, `\${${variable}}`]));
}
