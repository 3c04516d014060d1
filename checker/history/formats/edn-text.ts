export type EdnOptions = Readonly<{
  /** Writes a string as a keyword, if it is a valid keyword name. */
  keyword?: boolean;
  /** The value is a list of micro-operations, whose first words are keywords: `[[:append 3 1]]`. */
  keywordsFirst?: boolean;
}>;

const keywordName = /^[A-Za-z*!_?<>=-][\w*!?<>=.-]*$/;

/** Formats a JSON value as EDN: arrays become vectors, objects become maps with string keys. `parseEdn` reads it back. */
export function edn(value: unknown, { keyword = false, keywordsFirst = false }: EdnOptions = {}): string {
  if (value === null || value === undefined) return 'nil';
  if (typeof value === 'string') return keyword && keywordName.test(value) ? `:${value}` : quoted(value);
  if (Array.isArray(value)) {
    const isMicroOperation = (element: unknown): element is unknown[] => keywordsFirst && Array.isArray(element);
    return `[${value.map((element) => (isMicroOperation(element) ? microOperation(element) : edn(element))).join(' ')}]`;
  }
  if (typeof value === 'object') {
    return `{${Object.entries(value)
      .map(([name, field]) => `${quoted(name)} ${edn(field)}`)
      .join(', ')}}`;
  }
  return JSON.stringify(value);
}

function microOperation([f, ...rest]: readonly unknown[]): string {
  return `[${[edn(f, { keyword: true }), ...rest.map((element) => edn(element))].join(' ')}]`;
}

/** JSON strings are valid EDN, except for the escaped slash, which JSON.stringify never writes. */
function quoted(text: string): string {
  return JSON.stringify(text);
}
