import { stringify } from 'yaml';
import type { Settlement } from './settle.ts';

/** What a look has settled, in sentences. */
export function lookLines({ settled: { aside, keys }, entry }: Settlement): readonly string[] {
  return [
    ...(entry === null ? [] : [entryLine(entry, keys.operations !== undefined)]),
    ...(keys.jobs === undefined ? [] : [`Each run waits for the end of these jobs: ${keys.jobs.join(', ')}.`]),
    ...(aside.length === 0
      ? []
      : [`These side services get no faults: ${aside.join(', ')}. To keep the role of one, give it "clients: false".`]),
  ];
}

/** How to write the same into the definition. */
export function writtenLines({ settled: { removed, roles, keys } }: Settlement): readonly string[] {
  const lines = (map: object, indent: string): readonly string[] =>
    Object.entries(map).map(
      ([key, value]) => `${indent}${key}: ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`,
    );
  const gone = removed.length === 0 ? '' : ` and the role${removed.length > 1 ? 's' : ''} ${removed.join(', ')}`;
  return [
    `To skip this start, remove "look"${gone}, and add these keys:`,
    ...(Object.keys(roles).length === 0 ? [] : ['  roles:', ...lines(roles, '    ')]),
    ...lines(keys, '  '),
  ];
}

function entryLine(entry: NonNullable<Settlement['entry']>, isOperation: boolean): string {
  if (entry.kind === 'store')
    return `The bundled client of ${entry.system} tests ${entry.services.map(({ name }) => name).join(', ')}.`;
  const { port, path, status, reaches } = entry.request;
  const place = `The clients go to ${entry.service.role}:${port}`;
  if (!isOperation) return `${place}.`;
  return `${place}. GET ${path} answers ${status}, and reaches ${reaches.join(', ') || 'no other service'}.`;
}
