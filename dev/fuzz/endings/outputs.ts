import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileTextOrNull, isObject, jsonOrNull, orElse } from '#foundation';
import type { Ending } from './law.ts';

// These functions read only what a user can see, so they judge any release.

const violation = /Lost write|Stale read|not linearizable/;

/** The place that announces a failure right now; null: there is none. */
export function announcement(stderr: string): string | null {
  if (/^run \d+ has failed|: invalid\b|^INVALID/m.test(stderr)) return 'stderr';
  if (textsOf('hunts', 'listed.json').some((text) => /"verdict": ?"invalid"/.test(text))) return 'listed.json';
  return textsOf('hunts', 'hunt.html').some((text) => violation.test(text)) ? 'the live page' : null;
}

/** The number of runs, or of commands of a night, that have ended. */
export function resultCount(stderr: string): number {
  return stderr.match(/: (valid|invalid|unknown|failed)\b|^(VALID|INVALID|UNKNOWN|FAILED) /gm)?.length ?? 0;
}

/** The directories of the failing runs in the JSON of a hunt, a certification or a night; null: the text is no answer. */
export function failingRuns(text: string): Ending['runs'] {
  const answer = jsonOrNull(text);
  if (!isObject(answer)) return null;
  const listed = (key: string) => [answer[key]].flat().filter(isObject);
  const runs = [
    ...listed('failures'),
    ...listed('trials').filter(({ verdict }) => verdict === 'invalid'),
    ...listed('findings')
      .map(({ first }) => first)
      .filter(isObject),
  ];
  return runs.flatMap(({ directory }) => (typeof directory === 'string' ? resolve('store', directory) : []));
}

/** The state of the reports of the nights. */
export function nightReports(): Ending['reports'] {
  const stateOf = (name: string): Ending['reports'][string] => {
    const texts = textsOf('nights', name);
    if (texts.length === 0) return 'missing';
    return texts.some((text) => violation.test(text)) ? 'with failure' : 'without failure';
  };
  return { 'summary.md': stateOf('summary.md'), 'junit.xml': stateOf('junit.xml') };
}

function textsOf(kind: string, name: string): readonly string[] {
  const folders = orElse(() => readdirSync(join('store', kind)), []);
  return folders.flatMap((folder) => orElse(() => fileTextOrNull(join('store', kind, folder, name)), null) || []);
}
