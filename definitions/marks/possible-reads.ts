import type { HttpAnswer } from '../yaml/answer-part.ts';
import { leavesOf, targetOf } from './answer-forms.ts';
import { isCredential, isRequestId } from './credentials.ts';
import { type PastedRequest, pathOf } from './curl-line.ts';
import { type Marking, marked, markedValue, markText, valueOf } from './markings.ts';
import { occurrences, requestFields, withFields } from './request-fields.ts';

export type Lines = Readonly<{ write: PastedRequest; read: PastedRequest | null }>;

/** `id`: the value that the answer to the write has at `leaf`. */
export type Written = Readonly<{ serial: number; id: string }>;

/** A request that may show a mark. If it is the same for all marks, it reads a list. */
export type PossibleRead = Readonly<{ leaf?: string; requestOf: (written: Written) => PastedRequest }>;

const idsMax = 4;
const isLink = /^(?:https?:\/)?\//;

/** The reads to try after writes with these answers. Those of a single mark come first, because no page or cap can hide it from them. */
export function possibleReads(
  { write, read }: Lines,
  marking: Marking,
  answers: readonly HttpAnswer[],
): readonly PossibleRead[] {
  const leaves = answers.map(leavesOf);
  const rank = (leaf: string): number => (leaf === 'location' ? 0 : /id$|key$|slug$/i.test(leaf) ? leaf.length : 100);
  const ids = [...(leaves[0] ?? [])]
    .filter(
      ([leaf, value]) =>
        !/\s|^\d{4}-\d\d-/.test(value) && new Set(leaves.map((one) => one.get(leaf))).size === answers.length,
    )
    .map(([leaf]) => leaf)
    .toSorted((one, other) => rank(one) - rank(other))
    .slice(0, idsMax);
  return read === null ? guessedReads(write, marking, ids, leaves[0]?.get('location')) : givenReads(read, marking, ids);
}

/** A pasted read names the example of the write, or the id of some other object. */
function givenReads(read: PastedRequest, marking: Marking, ids: readonly string[]): readonly PossibleRead[] {
  const fields = requestFields(read).filter((field) => !isCredential(field));
  const values = new Set(marking.map(valueOf));
  const same = fields.filter((field) => values.has(valueOf(field)));
  const chosen = occurrences(read, '{id}');
  const examples = fields.filter(({ text, name, kind }) =>
    kind === 'segment' ? !/^v\d$/.test(text) : /id$/i.test(name),
  );
  const places =
    chosen.length > 0
      ? [chosen]
      : examples.filter((field) => /\d/.test(field.text) || field === examples.at(-1)).map((field) => [field]);
  return [
    ...(same.length === 0 ? [] : [{ requestOf: ({ serial }: Written) => marked(read, same, serial) }]),
    ...places.flatMap((place) =>
      ids.map((leaf) => ({
        leaf,
        requestOf: ({ id, serial }: Written) =>
          marked(
            withFields(read, place, () => lastSegment(id)),
            [],
            serial,
          ),
      })),
    ),
    { requestOf: ({ serial }) => marked(read, [], serial) },
  ];
}

function guessedReads(
  write: PastedRequest,
  marking: Marking,
  ids: readonly string[],
  location: string | undefined,
): readonly PossibleRead[] {
  const path = pathOf(write.target);
  const own = path.replace(/\/$|\.json$/, '');
  const [parent, ending] = [own.replace(/\/[^/]*$/, ''), path.slice(own.length)];
  const inQuery = requestFields(write).filter(({ part, kind }) => part === ':target' && kind === 'encoded');
  const login = inQuery.filter(isCredential).map(({ name, text }) => `${name}=${text}`);
  const scope = inQuery.filter(
    (field) =>
      !marking.some(({ part, from }) => part === field.part && from === field.from) && !field.text.includes('{mark}'),
  );
  const headers = Object.entries(write.headers).filter(
    ([name]) => !/^(?:content-|if-)/.test(name) && !isRequestId(name),
  );
  const get = (target: string, query: readonly string[] = login): PastedRequest => ({
    ...write,
    method: 'GET',
    target: query.length === 0 ? target : `${target}${target.includes('?') ? '&' : '?'}${query.join('&')}`,
    headers: Object.fromEntries(headers),
    body: null,
  });
  const folders = [...new Set([own, parent, ''])];
  const byId = ids.flatMap((leaf) =>
    folders.map((folder, at) => ({
      leaf,
      requestOf: ({ id }: Written) =>
        get(
          (at === 0 && isLink.test(id) ? targetOf(id, path) : null) ??
            `${at === 1 && isLink.test(id) ? own : folder}/${lastSegment(id)}${ending}`,
        ),
    })),
  );
  // To repeat a GET that writes would bring a lost mark back.
  const byMark: readonly ((serial: number) => string)[] =
    write.method === 'GET'
      ? []
      : [
          ...marking
            .slice(0, idsMax)
            .map((field) => (serial: number) => `${own}/${encodeURIComponent(markedValue(field, serial))}${ending}`),
          ...['q', 'search', 'query'].map((name) => (serial: number) => `${path}?${name}=${markText(serial)}`),
          (serial) => pathOf(marked(write, marking, serial).target),
        ];
  const lists = [
    ...(write.method === 'GET'
      ? []
      : [
          get(
            path,
            scope.map(({ name, text }) => `${name}=${text}`),
          ),
        ]),
    ...[(location && targetOf(location, path)) || '/', parent || '/', `${own}s`, '/'].map((target) => get(target)),
  ];
  return [
    ...byId,
    ...byMark.map((target) => ({ requestOf: ({ serial }: Written) => get(target(serial)) })),
    ...lists.map((list) => ({ requestOf: () => list })),
  ];
}

function lastSegment(id: string): string {
  const last = pathOf(id).replace(/\/$/, '').replace(/.*\//s, '');
  return isLink.test(id) ? last : encodeURIComponent(last);
}
