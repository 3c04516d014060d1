import { fieldMeanings, type Mapping } from '#checker';
import { oneOf, UsageError } from '#foundation';

/** The unparsed options that say how to read the fields of a history. Each list has one text per use of its option. */
export type MappingOptions = Readonly<{
  fields?: readonly string[];
  outcomes?: readonly string[];
  ignoreFields?: readonly string[];
  order?: string;
}>;

/** @throws UsageError */
export function askedMapping({ fields, outcomes, ignoreFields, order }: MappingOptions): Mapping {
  const named = pairs('--fields', fields ?? [], 'outcome=status,value=payload').map(
    ([meaning, name]) => [oneOf('--fields', meaning, fieldMeanings), name] as const,
  );
  const twice = named.find(
    ([meaning, name], index) => named.findIndex((each) => each[0] === meaning || each[1] === name) < index,
  );
  if (twice)
    throw new UsageError(`--fields takes each meaning and each name once, but ${twice.join('=')} repeats one.`);
  const meant = pairs('--outcomes', outcomes ?? [], 'stored=ok,busy=fail').map(
    ([word, type]) => [word, oneOf('--outcomes', type, ['ok', 'fail', 'info', 'invoke'] as const)] as const,
  );
  return {
    ...(fields && { fields: Object.fromEntries(named) }),
    ...(outcomes && { outcomes: Object.fromEntries(meant) }),
    ...(ignoreFields && { ignoreFields: items(ignoreFields) }),
    ...(order !== undefined && { order: oneOf('--order', order, ['lines', 'time'] as const) }),
  };
}

function pairs(option: string, texts: readonly string[], example: string): readonly (readonly [string, string])[] {
  return items(texts).map((item) => {
    const [, left, right] = /^(.+?)\s*=\s*([^=]+)$/.exec(item) ?? [];
    if (left === undefined || right === undefined)
      throw new UsageError(`${option} takes pairs such as ${example}, not "${item}".`);
    return [left, right];
  });
}

function items(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => text.split(',')).map((item) => item.trim());
}
