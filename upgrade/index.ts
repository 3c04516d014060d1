/**
 * Turns a stored file of any release into today's type. No other folder knows a release.
 *
 * Entry points: one function for each kind of file, such as `upgradePlan`. The one reader of that file calls it.
 *
 * Invariant: it changes no file, adds only what follows from the stored data, and leaves today's data as it is.
 */

export { areHashesComparable } from './build-hashes.ts';
export { upgradeBundledFaults } from './bundled-faults.ts';
export { upgradeCertificate } from './certificate.ts';
export { upgradeCommitSearch } from './commit-search.ts';
export { earlierMessages, namesError } from './crash-names.ts';
export { upgradeExplanation } from './explanation.ts';
export { checkAlias, type KindSource, kindAliases, sortAliases } from './fingerprints.ts';
export { upgradeHistory } from './history.ts';
export { upgradeHunt } from './hunt.ts';
export { upgradeMemory, upgradeTriggers } from './memory.ts';
export { upgradeModule } from './module.ts';
export { shardOfRecords, upgradeNight, upgradeRebuiltBug, upgradeRecord } from './night.ts';
export { upgradeObservations } from './observations.ts';
export { upgradePlan } from './plan.ts';
export { upgradeRealTries } from './real-tries.ts';
export { upgradeRequestNames } from './request-names.ts';
export { upgradeResults } from './results.ts';
export { upgradeScenario } from './scenario.ts';
export { upgradeSimulation } from './simulation.ts';
