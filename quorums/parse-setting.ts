import { assertMeaningful, type CardinalitySetting, QuorumSettingError } from './cardinality.ts';
import { majority } from './systems/named-systems.ts';

const forms = 'write N/L/R or N/L/R/F, such as 10/8/3/7 or N=10 L=8 R=3 F=7';

/** Whether a text is meant as a setting, and not as the name of a file. */
export function looksLikeSetting(text: string): boolean {
  return /^[\d/]+$|^[NLRF] *=[^./]*$/i.test(text.trim());
}

/**
 * Parses `10/8/3/7`, or `N=10 L=8 R=3 F=7` in any order. Without F there are no fast rounds. A plain number means a majority of
 * that many nodes.
 * @throws QuorumSettingError for another form, and for impossible sizes
 */
export function parseSetting(text: string): CardinalitySetting {
  if (/^\d+$/.test(text.trim())) {
    const members = { ...majority(Number(text)), fast: null };
    assertMeaningful(members);
    return members;
  }
  const sizes = text.includes('=') ? namedSizes(text) : text.trim().split('/');
  const [nodes, phase1, classic, fast = null, ...more] = sizes.map((size) => (/^\d+$/.test(size) ? Number(size) : -1));
  if (nodes === undefined || phase1 === undefined || classic === undefined || more.length > 0) throw notASetting(text);
  if ([nodes, phase1, classic, fast].includes(-1)) throw notASetting(text);
  const setting = { nodes, phase1, classic, fast };
  assertMeaningful(setting);
  return setting;
}

/** The sizes in the order N, L, R, F. */
function namedSizes(text: string): readonly string[] {
  const sizes = new Map<string, string>();
  for (const word of text
    .toUpperCase()
    .replaceAll(/ *= */g, '=')
    .match(/[^\s,]+/g) ?? []) {
    const [, letter, size = ''] = /^([NLRF])=(.*)$/.exec(word) ?? [];
    if (letter === undefined || sizes.has(letter)) throw notASetting(text);
    sizes.set(letter, size);
  }
  const missing = ['N', 'L', 'R'].find((letter) => !sizes.has(letter));
  if (missing !== undefined) throw new QuorumSettingError(`${text} has no ${missing}; ${forms}`);
  return ['N', 'L', 'R', 'F'].flatMap((letter) => sizes.get(letter) ?? []);
}

function notASetting(text: string): QuorumSettingError {
  return new QuorumSettingError(`${text} is not a setting; ${forms}`);
}
