/** Brackets with all that they hold. The types of C++ nest deeply, but not without end. */
function balanced(open: string, close: string, depth = 12): string {
  const inner = depth === 0 ? '' : `|${balanced(open, close, depth - 1)}`;
  return `[${open}](?:[^${open}${close}]${inner})*[${close}]`;
}

const angles = balanced('<', '>');
const parentheses = balanced('(', ')');
const braces = balanced('{', '}', 2);
const word = String.raw`operator(?:\(\)|\[\]|[-+*/<>=!]{1,3})|~?[A-Za-z_]\w*(?:\[abi:\w+\])?`;
/** A function may be the scope of a lambda, so its parameters may stand inside a name. */
const scope = String.raw`(?:\(anonymous namespace\)|${braces}|${angles}|(?:${word})(?:${angles})?(?:${parentheses}(?: const)?(?=::))?)`;
const returned = String.raw`(?<=^|: )(?:(?:static|virtual|const|constexpr|unsigned|long|void|bool|int|char|auto|double|\w+_t|(?:\w+::)+\w+(?:${angles})?)[&*]* ){1,6}`;
const qualifiedName = new RegExp(
  String.raw`(${returned})?(?<![\w:./@-])(${scope}(?:::${scope})+)(?![\w/]|::?\w)(${parentheses}(?: const\b)?)?`,
  'g',
);
const scopes = new RegExp(`(?<=^|::)${scope}`, 'g');
const templateArguments = new RegExp(String.raw`(?<=\w)${angles}`, 'g');

/** Such as `cache::users::alice`. It may be a key, and is short as it is. */
const mayBeKey = /^[a-z\d_]+::[a-z\d_]+::[a-z\d_]+$/;
const onlyInTypes = /[\w)][&*]|\b(?:const|std|int|long|char|bool|unsigned|double|\w+_t)\b/;

/** The short forms that several names of a text would share. They would turn two values, or two functions, into one. */
export function sharedShortNames(text: string): ReadonlySet<string> {
  const names = text.includes('::') ? Array.from(text.matchAll(qualifiedName), ([, , name = '']) => partsOf(name)) : [];
  const isShared = ([, all]: readonly [string, readonly (readonly string[])[]]): boolean => {
    // A message may repeat a function without its namespace.
    const whole = all.map((parts) => `::${parts.join('::')}`);
    const longest = whole.reduce((one, other) => (other.length > one.length ? other : one));
    return whole.some((name) => !longest.endsWith(name));
  };
  return new Set([...Map.groupBy(names, lastParts)].filter(isShared).map(([short]) => short));
}

/**
 * The text with each name of C++ or Rust cut down to its last two parts, without types. A name keeps all its parts if those two are
 * `shared`. `withShortNames` is its only user.
 */
export function withShortScopes(text: string, shared: ReadonlySet<string>): string {
  if (!text.includes('::')) return text;
  const shortName = (name: string): string => {
    const parts = partsOf(name);
    return shared.has(lastParts(parts)) ? parts.join('::') : lastParts(parts);
  };
  return text.replaceAll(qualifiedName, (_, before: string | undefined, name: string, after: string | undefined) =>
    after !== undefined && isParameterList(after)
      ? shortName(name)
      : `${withShortScopes(before ?? '', shared)}${mayBeKey.test(name) ? name : shortName(name)}${after ?? ''}`,
  );
}

/** They end with the first closure. */
function partsOf(name: string): readonly string[] {
  const parts = Array.from(name.matchAll(scopes), ([part]) => plainScope(part)).filter((part) => part !== '');
  const closure = parts.findIndex((part) => part.startsWith('{'));
  return closure < 0 ? parts : parts.slice(0, closure + 1);
}

function lastParts(parts: readonly string[]): string {
  return parts.slice(parts.at(-1)?.startsWith('{') === true ? -3 : -2).join('::');
}

/** Empty: the part tells a reader nothing. */
function plainScope(part: string): string {
  if (/^(?:\(anonymous|h[\da-f]{16}$|__(?:cxx11|1)$)/.test(part)) return '';
  if (part.startsWith('operator')) return /^operator(?:\(\)|\[\]|[-+*/<>=!]{1,3}|\w*)/.exec(part)?.[0] ?? part;
  if (/^[{<]lambda/.test(part)) return '{lambda}';
  if (part.startsWith('{')) return part.includes('closure') ? '{closure}' : '';
  if (!part.startsWith('<')) return /^~?\w+/.exec(part)?.[0] ?? part;
  // Rust writes `<Type as Trait>` and `<impl Trait for Type>`. Other brackets hold the arguments of a generic function.
  const plain = part.slice(1, -1).replaceAll(templateArguments, '');
  return (/(\w+) as /.exec(plain) ?? /^impl .*\b(\w+)$/.exec(plain))?.[1] ?? '';
}

/** The values in `Error::Corrupt(42)` are the message, so a list only goes if it holds nothing but types. */
function isParameterList(list: string): boolean {
  const inner = list
    .replaceAll(templateArguments, '')
    .slice(1)
    .replace(/\)(?: const)?$/, '');
  return onlyInTypes.test(inner) && /^[A-Za-z_][\w:&*(), .]*$/.test(inner) && !/\b\d/.test(inner);
}
