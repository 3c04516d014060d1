/** Reads the lines `Fixes: ID` of a commit message. Pure. */

/** The line with which the message of one commit begins. */
type Start = Readonly<{ index: number; indent: number; subject: string }>;

/** As long as the id of a bug. */
const idPattern = /^\w{6}$/;
/** What may stand before an id in a list: another one, a commit, an issue, or a word that joins them. */
const listedPattern = /^(?:[\da-f]{6,}|\d+|[\w/-]+[#!-]\d+|https?:\S+|and|&|bugs?)$/i;
/** A declaration goes on in the lines that are indented further. */
const declaration = /^([ \t]*)(?:[*-] +)?fixes[ \t]*:(.*(?:\n\1[ \t]+\S.*)*)/gim;
/** Code fences and HTML comments. */
const example = /^[ \t]*(```|~~~)[^`\n]*\n[^]*?^[ \t]*\1|<!--[^]*?-->/gm;

/**
 * The words that may be ids of the bugs that a message declares as fixed. A squash merge moves the trailers of its commits into the middle of
 * the message, so each line after the subject counts, unless the same message also reverts its commit, or only quotes it.
 */
export function declaredIds(message: string): readonly string[] {
  if (!/fixes/i.test(message)) return [];
  const text = message.replaceAll('\r', '').replaceAll(example, ' ');
  const starts = startsIn(text);
  const isReverted = (subject: string): boolean =>
    starts.some((one) => revertedBy(one.subject) === subject && !isReverted(one.subject)) &&
    !starts.some((one) => one.subject === `Reapply "${subject}"` && !isReverted(one.subject));
  const ids = [...text.matchAll(declaration)].flatMap(({ index, 1: { length: indent } = '', 2: value = '' }) => {
    const part = starts.findLast((one) => one.index <= index && one.indent <= indent);
    const isQuoted = part !== undefined && indent > part.indent && takesBack(part.subject);
    if (index === 0 || isQuoted || (part !== undefined && isReverted(part.subject))) return [];
    return value.split(/\n\s*[*-] /).flatMap(leadingIds);
  });
  return [...new Set(ids)];
}

/** An id in the sentence after the list may be named for any reason. */
function leadingIds(value: string): readonly string[] {
  // The subject of another commit may follow its hash, as in the trailers of Linux.
  const list = value.replace(/\(".*/s, '').replaceAll(/\([^)]*\)/g, ',');
  const ids: string[] = [];
  for (const item of list.split(/[,;\n]|[.:](?=\s|$)/)) {
    const words = item.split(/(?:[\s`]|\B#)+/).filter((word) => word !== '');
    const end = words.findIndex((word) => !listedPattern.test(word));
    // Only the first id may be followed by a description without a sign between them.
    if (end !== -1) {
      const first = list.startsWith(item) ? words.slice(0, Math.max(1, end)) : [];
      return [...ids, ...first].filter((word) => idPattern.test(word));
    }
    ids.push(...words);
  }
  return ids.filter((word) => idPattern.test(word));
}

/**
 * A squashed commit begins with `* SUBJECT` on GitHub and GitLab, and with its hash, author and date after `git merge --squash`. `git rebase`
 * does not mark it, so there only a revert and the subject that it names are known.
 */
function startsIn(text: string): readonly Start[] {
  const lines = Array.from(text.matchAll(/^([ \t]*)(\* )?(.*)/gm), (match) => {
    const [, { length: indent } = '', bullet, subject = ''] = match;
    return { index: match.index, indent, subject: subject.trimEnd(), isBullet: indent === 0 && bullet !== undefined };
  });
  const named = new Set(lines.flatMap(({ subject }) => revertedBy(subject) ?? []));
  const isKnown = (subject: string): boolean =>
    named.has(subject) || revertedBy(subject) !== null || subject.startsWith('Reapply "');
  const headers = text.matchAll(/^commit [\da-f]{40,}.*\n(?:\w+:.*\n)+\n/gm);
  const afterHeaders = new Set(Array.from(headers, ({ index, 0: header }) => index + header.length));
  return lines.filter(({ index, subject, isBullet }, at) => {
    if (afterHeaders.has(index) || isKnown(subject)) return true;
    // Bullets without an empty line between them are a list in a message, unless one of them is a subject.
    const beside = [lines[at - 1], lines[at + 1]].flatMap((line) => (line?.isBullet === true ? line : []));
    return isBullet && (beside.length === 0 || beside.some((line) => isKnown(line.subject)));
  });
}

/** The subject that a revert names, in the form of Git or of Conventional Commits. Null: it is no revert. */
function revertedBy(subject: string): string | null {
  const [, ofGit, , conventional] =
    /^(?:Revert "(.+)"(?: \(#\d+\))?|revert(?:\(.*?\))?: ("?)(.+)\2)$/.exec(subject) ?? [];
  return ofGit ?? conventional ?? null;
}

/** The revert of a revert brings a change back. */
function takesBack(subject: string): boolean {
  const reverted = revertedBy(subject);
  return reverted !== null && !takesBack(reverted);
}
