/** Steps that are written in a way that people try first. Each error says what to write. */

import * as z from 'zod/mini';
import { editDistance, isObject, orElse } from '#foundation';
import type { YamlValue } from '#harness/plan';
import { kindOfWord } from '#nemesis';
import { stepKeys } from './test-file.ts';

/** A key that differs from a known one by at most this many letters is a typing mistake. */
const typoLettersMax = 2;

/** Refuses a step such as `kill: db`. @throws UsageError */
export function refuseFaultsAsKeys(steps: YamlValue): void {
  for (let index = 0; steps.at(index) !== steps; index++) {
    const step = steps.at(index);
    const data = orElse(() => step.parsed(z.unknown()), null);
    if (!isObject(data) || 'fault' in data) continue;
    const [key = '', ...others] = Object.keys(data);
    const target = [data[key]]
      .flat()
      .filter((word) => typeof word === 'string')
      .join(' ');
    const isKind = kindOfWord(key.split(/[:@]/)[0] ?? '') !== null;
    // "delay" is both a fault and a key.
    if (isKind ? /^\d/.test(target) && stepKeys.includes(key) : isNearKey(key)) continue;
    const fault = /^[a-z*]/i.test(target) && !key.includes('@') ? `${key}@${target}` : key;
    const isAlone = others.length === 0 && !isObject(data[key]);
    throw step.error(`a fault is no key; write "- ${isAlone ? fault : `fault: ${fault}`}".`);
  }
}

/** The fault of a step such as `kill @db` or `kill db`, as it has to be written. Null: it does not have that mistake. */
export function withoutSpace(fault: string): string | null {
  const [, kind, target] = /^([\w:-]+)\s+@?\s*([\w*].*)$/.exec(fault) ?? [];
  return kind === undefined ? null : `${kind}@${target}`;
}

function isNearKey(key: string): boolean {
  return key === '' || stepKeys.some((known) => editDistance(key, known) <= typoLettersMax);
}
