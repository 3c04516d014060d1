import { isObject } from '#foundation';

const renamedKeys = { ownFaults: 'customFaults', ownWorkloads: 'customWorkloads' };

/** The export of a definition's module with today's keys. A stored run has a copy of its module, which `replay` starts again. */
export function upgradeModule(exported: unknown): unknown {
  if (!isObject(exported)) return exported;
  const upgraded = { ...exported };
  for (const [stored, key] of Object.entries(renamedKeys)) {
    if (exported[stored] !== undefined) upgraded[key] = Object.assign({}, exported[stored], exported[key]);
    delete upgraded[stored];
  }
  return upgraded;
}
