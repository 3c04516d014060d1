import type { HttpAnswer } from '../yaml/answer-part.ts';
import { leavesOf, marksOf, targetOf } from './answer-forms.ts';
import { pathOf } from './curl-line.ts';

/** `isSteady` false: some pages overlap, so their order may also have skipped marks. */
export type WholeList = Readonly<{ marks: ReadonlySet<number>; isSteady: boolean }>;

const pagesMax = 500;

/** The marks on all pages of a list that can be found. Nothing here shows that these are all pages. */
export async function wholeList(target: string, get: (target: string) => Promise<HttpAnswer>): Promise<WholeList> {
  const marks = new Set<number>();
  let isSteady = true;
  const addsMarks = (answer: HttpAnswer | null): boolean => {
    const own = new Set(answer === null ? [] : marksOf(answer));
    const added = [...own].filter((mark) => !marks.has(mark));
    isSteady &&= added.length === 0 || added.length === own.size;
    for (const mark of added) marks.add(mark);
    return added.length > 0;
  };
  const visited = new Set<string>();
  for (let next: string | null = target; next !== null && !visited.has(next) && visited.size < pagesMax; ) {
    visited.add(next);
    const answer = await get(next);
    addsMarks(answer);
    next = nextPage(answer, next);
  }
  const linked = marks.size;
  for (const name of visited.size > 1 || linked === 0 ? [] : ['page', 'offset', 'skip']) {
    for (let page = 1; page < pagesMax; page++) {
      const guess = withParameter(target, name, String(name === 'page' ? page : marks.size));
      // The first page has the number 0 or 1.
      if (!addsMarks(await get(guess).catch(() => null)) && (name !== 'page' || page > 1)) break;
    }
    if (marks.size > linked) break;
  }
  return { marks, isSteady };
}

function nextPage(answer: HttpAnswer, from: string): string | null {
  const inHeader = /<([^>]*)>[^,]*rel="?next/.exec(String(answer.headers['link']))?.[1];
  const inPage = /<(?:a|link)\b(?=[^>]*rel=["']?next)[^>]*href=["']([^"']*)/.exec(answer.body)?.[1];
  const link = inHeader ?? inPage?.replaceAll('&amp;', '&');
  if (link !== undefined) return targetOf(link, from);
  for (const [leaf, value] of leavesOf(answer)) {
    const [, name] = /^\D*\.next[_.]?(\w*)$/i.exec(leaf) ?? [];
    if (name === undefined || /^(?:null|true|false|)$/.test(value)) continue;
    if (/^(?:https?:|[/?])/.test(value)) return targetOf(value, from);
    if (name === '' && /^\d+$/.test(value)) continue;
    return withParameter(from, name.replace(/^./, (first) => first.toLowerCase()) || 'cursor', value);
  }
  return null;
}

function withParameter(target: string, name: string, value: string): string {
  const query = new URLSearchParams(target.slice(pathOf(target).length));
  query.set(name, value);
  return `${pathOf(target)}?${query}`;
}
