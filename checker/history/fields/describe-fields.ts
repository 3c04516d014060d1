import { fieldMeanings, type Mapping } from './mapping.ts';
import type { Field } from './record-fields.ts';

/** How the records of a history were read. */
export type FieldsRead = Readonly<{
  /** One line with the fields that were read, and those that were ignored. */
  summary: string;
  ignored: readonly string[];
}>;

/** `list`: the field with the records, in an object whose other fields are `around`. */
type Shape = Readonly<{
  isOfEvents: boolean;
  list: string | undefined;
  around: readonly string[];
  order: Mapping['order'];
}>;

const shownMax = 20;

/** `Read as whole operations with process=client, f=op, value, start, end, outcome=status. Ignored fields: latency.` */
export function describeFields(fields: readonly Field[], { isOfEvents, list, around, order }: Shape): FieldsRead {
  const read = fieldMeanings.flatMap((meaning) => {
    const isRead = ({ readAs }: Field): boolean =>
      readAs.includes(meaning) && !(meaning === 'outcome' && readAs.includes('type'));
    const paths = fields
      .filter(isRead)
      .map(({ path }) => shown(path))
      .join('+');
    return paths === '' ? [] : [paths === meaning ? meaning : `${meaning}=${paths}`];
  });
  const ignored = [
    ...fields.filter(({ readAs, inner }) => readAs.length === 0 && inner === null).map(({ path }) => path),
    ...around,
  ];
  const more = ignored.length > shownMax ? ` and ${ignored.length - shownMax} more` : '';
  const shape = isOfEvents
    ? `events in the order of their ${order === 'time' ? 'times' : 'lines'}`
    : 'whole operations';
  const hasOutcome =
    isOfEvents ||
    fields.some(({ readAs, isMapped }) => readAs.includes('outcome') || (isMapped && readAs.includes('output')));
  return {
    summary:
      `Read ${list === undefined ? '' : `the list ${shown(list)} `}as ${shape}, with ${read.join(', ')}` +
      `${hasOutcome ? '' : ' and no outcome: what returned is ok'}. Ignored fields: ${ignored.slice(0, shownMax).map(shown).join(', ') || 'none'}${more}.`,
    ignored,
  };
}

/** For transactions: says how to use an ignored field as the order of commits. A name alone does not prove that it is one. */
export function withCommitAdvice({ summary, ignored }: FieldsRead): FieldsRead {
  const possible = ignored.filter((path) => !/^(?:index|time|node|error)$/.test(path));
  if (possible.length === 0) return { summary, ignored };
  const likely = possible.find((path) => /commit|version|rev|lsn|seq|order/i.test(path));
  const advice = `If a field gives the order of commits, add --fields commit=${likely === undefined ? 'NAME' : shown(likely)} to check it.`;
  return { summary: `${summary} ${advice}`, ignored };
}

function shown(path: string): string {
  return /^[\p{L}\p{N}_.?@$-]{1,60}$/u.test(path) ? path : JSON.stringify(path.slice(0, 60));
}
