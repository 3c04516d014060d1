import { errorMessage, suggestion } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { Claim } from '../claims/claim.ts';
import type { SystemDefinition } from '../definition.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { filled, placeholderObjection } from './template.ts';

/** The named groups of the pattern for each event. */
const groups = {
  promise: { needed: ['round'], optional: ['owner', 'instance', 'key'] },
  vote: { needed: ['instance', 'round', 'value'], optional: ['key', 'owner', 'fast'] },
  choice: { needed: ['instance', 'value'], optional: ['key', 'round', 'owner', 'fast', 'voters'] },
  election: { needed: ['round', 'voters'], optional: ['owner', 'instance', 'key', 'basis'] },
} as const;

const events = ['promise', 'vote', 'choice', 'election'] as const;

/** Makes a parser from the patterns of `claims`, which the file has at `place`. @throws UsageError */
export function claimsField(
  claims: NonNullable<YamlDefinition['claims']>,
  place: YamlValue,
): NonNullable<SystemDefinition['claims']> {
  if (claims === 'log') return claims;
  const { file, id } = claims;
  const objection = placeholderObjection(id ?? '', ['node', 'index', 'number']);
  if (objection !== null) throw place.at('id').error(objection);
  const patterns = events.flatMap((event) =>
    (claims[event] ?? []).map((text, index) => ({ event, pattern: patternIn(text, place.at(event, index), event) })),
  );
  if (patterns.length > 0 && !patterns.some(({ event }) => event === 'vote')) {
    throw place.error('"claims" has patterns, but none for "vote"; add it.');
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

function patternIn(text: string, place: YamlValue, event: Claim['event']): RegExp {
  const source = text.replaceAll('(?P<', '(?<'); // as Python and Go write named groups
  let pattern: RegExp;
  try {
    pattern = new RegExp(source);
  } catch (error) {
    throw place.error(`"${event}" is not a regular expression: ${errorMessage(error).split(': ').at(-1)}.`);
  }
  const named = Object.keys(new RegExp(`|${source}`).exec('')?.groups ?? {});
  const { needed, optional } = groups[event];
  const known: readonly string[] = [...needed, ...optional];
  const unknown = named.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw place.error(`"${event}" has the unknown group "${unknown}"; ${suggestion(unknown, known)}`);
  if (named.includes('basis') && named.includes('owner'))
    throw place.error(
      `"${event}" has "basis", which is a whole round; put the node into "round" too, without "owner".`,
    );
  const needsRound = named.includes('voters') || named.includes('owner');
  const missing = [...needed, ...(needsRound ? ['round'] : [])].find(
    (name) => !named.includes(name) && !(name === 'instance' && named.includes('key')),
  );
  if (missing !== undefined)
    throw place.error(`"${event}" needs the group "${missing}": add (?<${missing}>...) to it.`);
  return pattern;
}

function claimOf(event: Claim['event'], found: Readonly<Record<string, string | undefined>>): Claim {
  const { instance, key, round, owner, fast, value, voters, basis } = found;
  return {
    event,
    instance,
    key,
    ...('basis' in found && { basis: basis ?? null }),
    round: owner === undefined || round === undefined ? round : `(${round}, ${owner})`,
    kind: 'fast' in found ? (fast === undefined ? 'classic' : 'fast') : undefined,
    value,
    voters: voters?.split(/[\s,;[\](){}"']+/).filter((voter) => voter !== ''),
  };
}
