import { oneLine, oneScreen, withShortNames } from '#foundation';

/** A line with a command, or one that ends in a path. Users copy these, so they are never wrapped or cut. */
const isToCopy = /\bnpx ballotproof |(?:^ *|: |, in )[.~]{0,2}\/\S+$/;

/** A step of a command as one short line. */
export function stepLine(text: string): string {
  return isToCopy.test(text) ? text : oneLine(withShortNames(text));
}

/** An event that the user has to see. It may end with a reason or a remedy that stands nowhere else, so it is wrapped before it is cut. */
export function eventLines(text: string): string {
  const lines = text.split('\n');
  return lines
    .map((line) => (isToCopy.test(line) ? line : oneScreen([[{ items: [withShortNames(line)] }]]).trimEnd()))
    .join('\n');
}
