import { UsageError } from '#foundation';
import type { CallRule, Place } from '#interfaces';
import { diskCalls, filesPattern, isNamed } from '#nemesis';

export type WrittenPlace = Required<Pick<CallRule, 'place' | 'files'>>;

const anyChange = 'any change';
const callsWithin = ['write', 'sync', 'rename', 'read'] as const;
/** The simulator names this many functions of a stack. */
const stackSize = 4;

/** The value of `at`. */
export function writtenPlace({ place, files }: WrittenPlace): string {
  switch (place.kind) {
    case 'call':
      return `${place.call} of ${place.files}${place.stack.length === 0 ? '' : ` in ${place.stack.join(' < ')}`}`;
    case 'within':
      return `${place.call ?? 'call'}${files === null ? '' : ` of ${files}`} within ${place.name}`;
    case 'function':
    case 'entry':
      return `function=${place.name}`;
    case 'text':
      return `log-line=${place.text}`;
    case 'line':
      return `log-message=${place.words}`;
    case 'new-change':
      return anyChange;
  }
}

/** @throws UsageError */
export function readPlace(text: string): WrittenPlace {
  const only = (place: WrittenPlace['place']): WrittenPlace => ({ place, files: null });
  const [, key, value = ''] = /^([\w-]+)=(.+)$/s.exec(text) ?? [];
  if (key === 'function') return only({ kind: 'entry', name: value });
  if (key === 'log-line') return only({ kind: 'text', text: value });
  if (key === 'log-message') return only({ kind: 'line', words: value });
  if (text === anyChange) return only({ kind: 'new-change' });
  const [, word, files = null, how, name] = /^(\w+)(?: of (.+?))?(?: (in|within) (.+))?$/.exec(text) ?? [];
  const inner = callsWithin.find((one) => one === word);
  if (how === 'within' && name !== undefined && (inner !== undefined || word === 'call'))
    return { place: { kind: 'within', name, ...(inner && { call: inner }) }, files };
  const call = diskCalls.find((one) => one === word);
  if (how !== 'within' && call !== undefined && files !== null)
    return only({ kind: 'call', call, files, stack: name?.split(' < ') ?? [] });
  throw new UsageError(
    `"${text}" is not a failpoint; write one such as "function=save", "sync within save", "sync of data/log in save < main" or "log-line=saved".`,
  );
}

/** A place that names a function, and a call for builds that inline it. Before its first change to the disk, the disk is as it was at its entry. */
export function withSparePlace(text: string, reached: readonly Place[]): readonly string[] {
  const { place, files } = readPlace(text);
  if (place.kind !== 'entry' && place.kind !== 'within') return [text];
  const call = place.kind === 'within' ? place.call : undefined;
  const first = reached.find(
    (one) =>
      one.kind === 'call' &&
      (call === undefined ? one.call !== 'open' && one.call !== 'read' : one.call === call) &&
      (files === null || filesPattern(files).test(one.files)) &&
      one.stack.some((name) => isNamed(name, place.name)),
  );
  // Without a kind of call, each call in the function counts, and no single one can stand for them.
  if (first === undefined || (place.kind === 'within' && call === undefined)) return [text];
  return [text, writtenPlace({ place: first, files: null })];
}

/**
 * The calls of this build that stand for a written one, because the compiler has inlined other functions. If a function has given way to
 * another, then the code has changed, and only a person can tell which call is meant.
 */
export function rebuiltPlaces(text: string, reached: readonly Place[]): readonly string[] {
  const { place: wanted } = readPlace(text);
  if (wanted.kind !== 'call') return [text];
  const alike = reached
    .filter((one) => one.kind === 'call')
    .filter(({ call, files }) => call === wanted.call && files === wanted.files);
  const texts = (some: readonly Place[]): readonly string[] => [
    ...new Set(some.map((place) => writtenPlace({ place, files: null }))),
  ];
  if (texts(alike).includes(text)) return [text];
  const shared = (stack: readonly string[]): number => wanted.stack.filter((name) => stack.includes(name)).length;
  const most = Math.max(...alike.map(({ stack }) => shared(stack)));
  const nearest = alike.filter(({ stack }) => shared(stack) === most);
  const isRenamed = ({ stack }: typeof wanted): boolean =>
    stack.length === wanted.stack.length && !differsByInlining(stack, wanted.stack);
  return nearest.some(isRenamed) ? [] : texts(nearest.filter(({ stack }) => differsByInlining(stack, wanted.stack)));
}

/** Whether only one of two stacks has further functions between each two that they share. A full stack may go on with any. */
function differsByInlining(one: readonly string[], other: readonly string[]): boolean {
  const shared = one.filter((name) => other.includes(name));
  const hasOwnBefore = (stack: readonly string[], name: string): boolean =>
    !shared.includes(stack[stack.indexOf(name) - 1] ?? name);
  if (shared.length === 0) return [one, other].some(({ length }) => length === 0 || length === stackSize);
  return !shared.some((name) => hasOwnBefore(one, name) && hasOwnBefore(other, name));
}
