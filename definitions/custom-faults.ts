import { hiddenSecrets, type Secrets } from '#foundation';
import type { CustomFault } from '#interfaces';
import { textOf } from './clients/session-endpoint.ts';
import type { SystemDefinition } from './definition.ts';
import { processFaults } from './nodes/named-processes.ts';

/** All faults that a definition adds, by their name in `--nemesis`. */
export function customFaultsOf(definition: SystemDefinition): Readonly<Record<string, CustomFault>> {
  return { ...processFaults(definition), ...definition.customFaults };
}

/** The same faults, with `secrets` hidden in their evidence and their errors. */
export function withoutSecrets(
  faults: Readonly<Record<string, CustomFault>>,
  secrets: Secrets,
): Readonly<Record<string, CustomFault>> {
  if (Object.keys(secrets).length === 0) return faults;
  const guarded = async <T>(step: () => Promise<T>): Promise<T> => {
    try {
      return await step();
    } catch (error) {
      throw new Error(hiddenSecrets(textOf(error), secrets));
    }
  };
  const hiding = (fault: CustomFault): CustomFault => ({
    ...fault,
    inject: (...given) => guarded(() => fault.inject(...given)),
    heal: (...given) => guarded(() => fault.heal(...given)),
    probe: async (...given) => {
      const { isInForce, evidence } = await guarded(() => fault.probe(...given));
      return { isInForce, evidence: hiddenSecrets(evidence, secrets) };
    },
  });
  return Object.fromEntries(Object.entries(faults).map(([name, fault]) => [name, hiding(fault)]));
}
