import type { Role } from '../fields/field-roles.ts';
import type { Field } from '../fields/record-fields.ts';
import type { PlainEvent } from './event-records.ts';
import { type FixedText, fixedText, type LineSyntax, PlainScanner } from './plain-scanner.ts';

/**
 * The lines that differ from an example only in some values, as a tree: patterns share a step as long as their texts agree. A step is a
 * fixed text and then the value of `field`, the end of the line of `event`, or neither. The words for `type` and `f` are fixed text.
 */
export type PatternStep = Readonly<{
  text: string;
  fixed: FixedText;
  field: Field | null;
  event: PlainEvent | null;
  next: PatternStep[];
}>;

/** Roles of the fields that an event may have once, and of those that are only collected. Other roles can change the meaning of an event. */
const singleRoles: ReadonlySet<Role> = new Set(['process', 'type', 'f', 'key', 'value', 'time', 'node']);
const ignoredRoles: ReadonlySet<Role> = new Set(['label', 'counter', 'comment', 'unknown', 'harmless', 'commit']);

/** What comes before the value of each field, and after the last one. In EDN, a value ends only at a space, a comma or a bracket. */
const grammars = {
  json: { nameOfField: /[ \t]*[{,][ \t]*"([\w.:-]+)"[ \t]*:[ \t]*/y, endOfLine: /^[ \t]*\},?[ \t\r]*$/ },
  edn: { nameOfField: /(?:^ *\{|[ ,]+):([\w-]+) +/y, endOfLine: /^\}[ ,\r]*$/ },
} as const;

/** The steps of a line that was read as `event`; null if it has unusual fields or values. */
export function linePattern(
  line: string,
  syntax: LineSyntax,
  event: PlainEvent,
  fieldNamed: (name: string) => Field | undefined,
): readonly PatternStep[] | null {
  const { nameOfField, endOfLine } = grammars[syntax];
  const scanner = new PlainScanner(syntax);
  scanner.load(line);
  const steps: PatternStep[] = [];
  const fields: Field[] = [];
  let fixedFrom = 0;
  for (;;) {
    nameOfField.lastIndex = scanner.at;
    const [, name] = nameOfField.exec(line) ?? [];
    if (name === undefined) break;
    const field = fieldNamed(name);
    if (field === undefined || !isPlain(field, fields)) return null;
    fields.push(field);
    const valueAt = nameOfField.lastIndex;
    scanner.at = valueAt;
    const value = field.role === 'time' ? scanner.roundedNumber() : scanner.value();
    if (value === undefined) return null;
    const isFixed = field.role === 'type' || field.role === 'f';
    if (isFixed && (typeof value !== 'string' || !/^[ -~]*$/.test(value))) return null;
    steps.push(step(line.slice(fixedFrom, isFixed ? scanner.at : valueAt), isFixed ? null : field, null));
    fixedFrom = scanner.at;
  }
  const rest = line.slice(fixedFrom);
  if (!endOfLine.test(rest) || !fields.some(({ role }) => role === 'f')) return null;
  return [...steps, step(`${rest}\n`, null, event)];
}

function isPlain(field: Field, earlier: readonly Field[]): boolean {
  const { role, path, readAs } = field;
  // The reader looks for the nemesis in `process`, whatever its role is.
  if ((path === 'process' && role !== 'process') || earlier.includes(field)) return false;
  if (ignoredRoles.has(role)) return true;
  // The description of the fields lists only those that `EventRecords.add` has read.
  return singleRoles.has(role) && (role === 'node' || readAs.length > 0) && earlier.every((each) => each.role !== role);
}

function step(text: string, field: Field | null, event: PlainEvent | null): PatternStep {
  return { text, fixed: fixedText(text), field, event, next: [] };
}
