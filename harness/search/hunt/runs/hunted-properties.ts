import { textTable } from '#foundation';
import type { Property } from '#interfaces';

/** The result of a hunt is the first of these that a run had. */
const results: readonly Property['result'][] = ['failed', 'failed, but allowed', 'passed', 'never reached'];
const sort = 'property: ';

/** The properties of all runs of a hunt, from the situations that they have reached. The commands come first. */
export function huntedProperties(reached: ReadonlySet<string>): readonly Property[] {
  const all = [...reached].flatMap((text) =>
    text.startsWith(sort) ? (JSON.parse(text.slice(sort.length)) as Property) : [],
  );
  const byName = Map.groupBy(
    all.toSorted((one, other) => results.indexOf(one.result) - results.indexOf(other.result)),
    ({ kind, name }) => `${kind === 'command' ? 0 : 1} ${name}`,
  );
  return [...byName.keys()].toSorted().flatMap((key) => byName.get(key)?.[0] ?? []);
}

/** The result of a property in one run, as a situation. */
export function propertySituation({ kind, name, result }: Property): string {
  return sort + JSON.stringify({ kind, name, result });
}

export function propertyLines(properties: readonly Property[]): readonly string[] {
  const rows = textTable(properties.map(({ result, kind, name }) => [result, kind, name]));
  return ['Properties:', ...rows.map((row) => `  ${row}`)];
}
