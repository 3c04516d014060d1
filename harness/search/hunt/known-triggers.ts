import { renameSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { fileTextOrNull, jsonOrNull, makeFolder, orElse } from '#foundation';
import { storeText } from '#harness/stored';
import { upgradeTriggers } from '#upgrade';
import { type Avoided, avoidedSchema } from '../explain/avoidance.ts';

/** What a hunt has learned about a finding. `fingerprints`: those by which a suite may list it as known, and the name of a baseline that has it. */
export type KnownTrigger = Readonly<{
  kind: string;
  sentence: string;
  fingerprints: readonly string[];
  avoided: readonly Avoided[];
}>;

export const knownTriggerSchema: z.ZodMiniType<KnownTrigger> = z.object({
  kind: z.string(),
  sentence: z.string(),
  fingerprints: z.array(z.string()),
  avoided: z.array(avoidedSchema),
});
const fileSchema = z.object({ version: z.literal(2), findings: z.array(knownTriggerSchema) });

const keptMax = 100;

/** The triggers that earlier hunts of a system have left in a folder of memory. A damaged file has none, like a hunt that starts afresh. */
export function readKnownTriggers(folder: string | null | undefined, system: string): readonly KnownTrigger[] {
  if (!folder) return [];
  const stored = jsonOrNull(fileTextOrNull(knownTriggersPath(folder, system)) ?? '');
  return fileSchema.safeParse(orElse(() => upgradeTriggers(stored), null)).data?.findings ?? [];
}

/** Replaces the entry of its kind. A full store must not hide a finding, so an error is ignored. */
export function keepKnownTrigger(folder: string, system: string, trigger: KnownTrigger): void {
  const others = readKnownTriggers(folder, system).filter(({ kind }) => kind !== trigger.kind);
  const path = knownTriggersPath(folder, system);
  orElse(() => {
    makeFolder(folder);
    storeText(
      `${path}.${process.pid}`,
      JSON.stringify({ version: 2, findings: [...others, trigger].slice(-keptMax) }),
      { isExact: true },
    );
    renameSync(`${path}.${process.pid}`, path);
  }, undefined);
}

export function knownTriggersPath(folder: string, system: string): string {
  return join(folder, `${system.replaceAll(/[^\w.-]/g, '-')}.triggers.json`);
}
