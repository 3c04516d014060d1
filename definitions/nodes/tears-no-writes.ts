import type { SystemDefinition } from '../definition.ts';

/** Some stores need a repair after a torn write. So a power failure that the definition has not asked for loses only whole writes. */
export function tearsNoWrites({ pasted, spoken }: SystemDefinition): boolean {
  const { faults = [], repairsTornWrites = false } = spoken?.cluster ?? {};
  return pasted?.addsPower === true || (faults.includes('power') && !repairsTornWrites);
}
