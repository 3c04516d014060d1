import { errorMessage, suggestion } from '#foundation';
import type { YamlValue } from '#harness/yaml';
import type { Claim } from '../claims/claim.ts';
import { claimsFileObjection } from '../defined-claims.ts';
import type { SystemDefinition } from '../definition.ts';
import { filled, placeholderObjection } from './template.ts';

/** The named groups of the pattern for each event. */
const groups = {
  promise: { needed: ['round'], optional: ['owner', 'instance'] },
  vote: { needed: ['instance', 'round', 'value'], optional: ['owner', 'fast'] },
  choice: { needed: ['instance', 'value'], optional: ['round', 'owner', 'fast', 'voters'] },
  election: { needed: ['round', 'voters'], optional: ['owner'] },
} as const;

const events = ['promise', 'vote', 'choice', 'election'] as const;

/** Parses the key `claims`: `log`, or a file, the names of the nodes and patterns. @throws UsageError */
export function claimsField(value: YamlValue): NonNullable<SystemDefinition['claims']> {
  if (!value.isMap) {
    if (value.text() === 'log') return 'log';
    throw value.error(`"claims" takes "log", or keys such as "claims: { file: votes.log }", not "${value.text()}".`);
  }
  const fields = value.fields(['file', 'id', ...events]);
  const file = checkedText(fields.get('file'), claimsFileObjection);
  const id = checkedText(fields.get('id'), (text) =>
    /\{(node|index|number)\}/.test(text)
      ? placeholderObjection(text, ['node', 'index', 'number'])
      : '"id" needs {node}, {index} or {number}, such as "1.{number}".',
  );
  const patterns = events.flatMap((event) => {
    const given = fields.get(event);
    return (given?.isList === true ? given.items() : [given ?? []].flat()).map((one) => ({
      event,
      pattern: patternIn(one, event),
    }));
  });
  if (patterns.length > 0 && !patterns.some(({ event }) => event === 'vote')) {
    throw value.error('"claims" has patterns, but none for "vote"; add it.');
  }
  return {
    ...(file !== undefined && { file }),
    ...(id !== undefined && {
      id: ({ name, index }) => filled(id, { node: name, index: `${index}`, number: `${index + 1}` }),
    }),
    ...(patterns.length > 0 && {
      parse: (line) =>
        patterns.flatMap(({ event, pattern }) => {
          const found = pattern.exec(line)?.groups;
          return found === undefined ? [] : claimOf(event, found);
        }),
    }),
  };
}

function checkedText(value: YamlValue | undefined, objectionTo: (text: string) => string | null): string | undefined {
  const objection = value === undefined ? null : objectionTo(value.text());
  if (value !== undefined && objection !== null) throw value.error(objection);
  return value?.text();
}

function patternIn(value: YamlValue, event: Claim['event']): RegExp {
  const source = value.text().replaceAll('(?P<', '(?<'); // as Python and Go write named groups
  let pattern: RegExp;
  try {
    pattern = new RegExp(source);
  } catch (error) {
    throw value.error(`"${event}" is not a regular expression: ${errorMessage(error).split(': ').at(-1)}.`);
  }
  const named = Object.keys(new RegExp(`|${source}`).exec('')?.groups ?? {});
  const { needed, optional } = groups[event];
  const known: readonly string[] = [...needed, ...optional];
  const unknown = named.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw value.error(`"${event}" has the unknown group "${unknown}"; ${suggestion(unknown, known)}`);
  const needsRound = named.includes('voters') || named.includes('owner');
  const missing = [...needed, ...(needsRound ? ['round'] : [])].find((name) => !named.includes(name));
  if (missing !== undefined)
    throw value.error(`"${event}" needs the group "${missing}": add (?<${missing}>...) to it.`);
  return pattern;
}

function claimOf(event: Claim['event'], found: Readonly<Record<string, string | undefined>>): Claim {
  const { instance, round, owner, fast, value, voters } = found;
  return {
    event,
    instance,
    round: owner === undefined || round === undefined ? round : `(${round}, ${owner})`,
    kind: 'fast' in found ? (fast === undefined ? 'classic' : 'fast') : undefined,
    value,
    voters: voters?.split(/[\s,;[\](){}"']+/).filter((voter) => voter !== ''),
  };
}
