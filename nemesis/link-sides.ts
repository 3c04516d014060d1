/** The syntax of a target that names links, such as `api worker<>db:5432`. `--nemesis` and test files share it. */
import { FaultPlanError } from './fault-plan-error.ts';
import { targetWords } from './target.ts';

/** The words of one side, without its port. */
export type Side = Readonly<{ words: readonly string[]; port: string | null }>;

export type LinkSides = Readonly<{ from: Side; to: Side; isMutual: boolean }>;

const arrow = /(<->|<>|->|<-|[<>|])/;

/** `>` and `<` are one direction, and `<>` and `|` both. Spaces separate the names of a side. @throws FaultPlanError */
export function linkSides(text: string): LinkSides {
  const [left = '', sign = '', right = '', ...more] = text.split(arrow);
  const [one, other] = [sideOf(left, text), sideOf(right, text)];
  if (more.length > 0 || one.words.length === 0 || other.words.length === 0)
    throw new FaultPlanError(`"@${text}" does not have two sides; write them as in "api>db" or "api worker<>db:5432".`);
  if (one.port !== null && other.port !== null && one.port !== other.port) throw twoPorts(text);
  const [from, to] = ['<', '<-'].includes(sign) ? [other, one] : [one, other];
  return { from, to, isMutual: ['<->', '<>', '|'].includes(sign) };
}

export function namesLinks(target: string): boolean {
  return arrow.test(target);
}

/** The links of a target that may have several, such as `a>b c>d`. @throws FaultPlanError */
export function allLinkSides(target: string): readonly LinkSides[] {
  const all = (target.split(arrow).length > 3 ? target.trim().split(/\s+/) : [target]).map(linkSides);
  const ports = new Set(all.map(({ from, to }) => from.port ?? to.port));
  if (ports.size > 1) throw twoPorts(target);
  return all;
}

/** The names and other words in a target, without arrows and ports. */
export function wordsOfTarget(target: string): readonly string[] {
  const words = target.split(/<->|->|<-|[\s<>|]/).filter((word) => word !== '');
  return namesLinks(target) ? words.map((word) => withPort(word).word) : words;
}

/**
 * The value of `--nemesis`, with spaces in place of the commas and plus signs that separate the names of a side. `isName`: whether a word
 * is a node or a role, and no fault.
 */
export function withSpacedSides(text: string, isName: (word: string) => boolean): string {
  return text.replaceAll(/@[^@]*/g, (rest) => {
    const pieces = rest.split(/(?=[,+])/);
    const end = pieces.findIndex(
      (piece, at) => at > 0 && !namesLinks(piece) && !isName(piece.slice(1).trim().replace(/:.*/, '')),
    );
    const target = pieces.slice(0, end < 0 ? undefined : end).join('');
    return namesLinks(target) ? target.replaceAll(/[,+]\s*/g, ' ') + rest.slice(target.length) : rest;
  });
}

/** A port after one name of a side counts for all of them. */
function sideOf(side: string, text: string): Side {
  const parts = (side.match(/\S+/g) ?? []).map(withPort);
  const [port = null, ...others] = new Set(parts.flatMap((part) => part.port ?? []));
  if (others.length > 0) throw twoPorts(text);
  return { words: parts.map(({ word }) => word), port };
}

/** A word such as `all` after the colon belongs to the role. */
function withPort(text: string): Readonly<{ word: string; port: string | null }> {
  const [, word, port] = /^(.+):([^:]*)$/.exec(text) ?? [];
  const isPort = word !== undefined && port !== undefined && !targetWords.some((one) => one === port);
  return isPort ? { word, port } : { word: text, port: null };
}

function twoPorts(text: string): FaultPlanError {
  return new FaultPlanError(
    `"@${text}": a partition has one port, and all its links have it; write a fault for each port.`,
  );
}
