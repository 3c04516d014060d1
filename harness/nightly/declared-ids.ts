/** Reads the lines `Fixes: ID` of a commit message. Pure. */

/** As long as the id of a bug. */
const idPattern = /^\w{6}$/;
/** A declaration goes on in the lines that are indented further. */
const declaration = /^([ \t]*)(?:[*-] +)?fixes[ \t]*:(.*(?:\n\1[ \t]+\S.*)*)/gim;
/** A squashed commit begins with `* SUBJECT` on GitHub and GitLab, and with its hash, author and date after `git merge --squash`. */
const squashedStart = /^(?:\* |commit [\da-f]{40,}.*\n(?:\w+:.*\n)+\n {4})(.*)/gm;

/**
 * The words that may be ids of the bugs that a message declares as fixed. A squash merge moves the trailers of its commits into the middle of
 * the message, so each line after the subject counts, unless the same message also reverts its commit.
 */
export function declaredIds(message: string): readonly string[] {
  if (!/fixes/i.test(message)) return [];
  const body = message.replaceAll('\r', '').replace(/^.*/, '');
  const squashed = Array.from(body.matchAll(squashedStart), ({ index, 1: subject = '' }) => ({ index, subject }));
  const isReverted = (subject: string): boolean =>
    squashed.some((one) => one.subject === `Revert "${subject}"` && !isReverted(one.subject)) &&
    !squashed.some((one) => one.subject === `Reapply "${subject}"` && !isReverted(one.subject));
  const ids = [...body.matchAll(declaration)].flatMap(({ index, 2: value = '' }) => {
    const part = squashed.findLast((one) => one.index <= index);
    // The subject of another commit may follow its hash, as in the trailers of Linux.
    const words = value.replace(/\(".*/s, '').split(/[\s,;#.`]+/);
    return part !== undefined && isReverted(part.subject) ? [] : words.filter((word) => idPattern.test(word));
  });
  return [...new Set(ids)];
}
