import { isObject, visibleText } from '#foundation';
import { parseExactly, printExactly } from './exact-json.ts';

export type Body = Readonly<Record<string, unknown>>;

/** `line`: the message as its sender wrote it. */
export type Message = Readonly<{ src: string; dest: string; body: Body; line: string }>;

const quotedLength = 200;

export function newMessage(src: string, dest: string, body: Body): Message {
  return { src, dest, body, line: printExactly({ src, dest, body }) };
}

/** The message in a line that a node has printed, or else a sentence without its subject. `isKnown`: whether somebody has that name. */
export function readMessage(line: string, isKnown: (name: string) => boolean): Message | string {
  const parsed = parseExactly(line);
  if (!isObject(parsed)) {
    const what =
      line.trim() === ''
        ? 'an empty line to standard output'
        : `a line to standard output that is not a JSON object: ${quoted(line)}`;
    return `printed ${what}. Print one message in each line, and write logs to standard error.`;
  }
  const { src, dest, body } = parsed;
  const malformed = (why: string): string => `printed a malformed message, ${why}: ${quoted(line)}`;
  if (typeof src !== 'string' || typeof dest !== 'string' || !isObject(body))
    return malformed('which needs the strings "src" and "dest" and the object "body"');
  if (!isKnown(src)) return malformed('whose "src" is no node, client or service');
  if (!isKnown(dest)) return malformed('whose "dest" is no node, client or service');
  // Maelstrom numbers each message, and some nodes expect that field.
  return 'id' in parsed ? newMessage(src, dest, body) : { src, dest, body, line: line.trim() };
}

export function quoted(text: string): string {
  return visibleText(text.length > quotedLength ? `${text.slice(0, quotedLength)}…` : text);
}
