import { assertMeaningful, type CardinalitySetting } from './cardinality.ts';

/**
 * Lamport's quorum sizes for Fast Paxos: fast rounds survive `fastCrashes` (eF), classic rounds and leader changes
 * survive `classicCrashes` (eC). Safe if and only if N > 2eC and N > 2eF + eC. Fast Paxos, section 3.1.
 */
export type LamportSetting = Readonly<{ nodes: number; fastCrashes: number; classicCrashes: number }>;

/** The setting L = R = N - eC, F = N - eF. @throws QuorumSettingError for a size that is not from 1 to N */
export function fromLamport({ nodes, fastCrashes, classicCrashes }: LamportSetting): CardinalitySetting {
  const setting = {
    nodes,
    phase1: nodes - classicCrashes,
    classic: nodes - classicCrashes,
    fast: nodes - fastCrashes,
  };
  assertMeaningful(setting);
  return setting;
}

/** The setting in Lamport's form; null if L differs from R or there are no fast rounds. */
export function toLamport({ nodes, phase1, classic, fast }: CardinalitySetting): LamportSetting | null {
  if (phase1 !== classic || fast === null) return null;
  return { nodes, fastCrashes: nodes - fast, classicCrashes: nodes - classic };
}

/** The largest eF for which eC can be equal: eF = eC = ceil(N/3) - 1. */
export function largestFastCrashes(nodes: number): LamportSetting {
  const crashes = Math.ceil(nodes / 3) - 1;
  return { nodes, fastCrashes: crashes, classicCrashes: crashes };
}

/** The largest eC, and the largest eF for it: eC = ceil(N/2) - 1, eF = floor(N/4). */
export function largestClassicCrashes(nodes: number): LamportSetting {
  return { nodes, fastCrashes: Math.floor(nodes / 4), classicCrashes: Math.ceil(nodes / 2) - 1 };
}
