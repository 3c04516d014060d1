/** The name of a request says what it does, and never has its arguments. Plans, pages and the memory of hunts have these names. */
import { httpRequestStart } from './protocols/http.ts';
import { inlineWords, redisCommandAt, redisCommandName } from './protocols/redis.ts';

/** How an encrypted record of TLS begins. */
const tlsRecord = /^[\x14-\x17]\x03[\x01-\x04]/; // oxlint-disable-line no-control-regex -- the protocol is binary
const wordsMax = 4;

const subcommand = /^[A-Za-z][A-Za-z-]{1,23}$/;
const hasSubcommands =
  /^(?:acl|client|cluster|command|config|debug|function|latency|memory|module|object|pubsub|script|sentinel|slowlog|xgroup|xinfo)$/i;

/** Words, also with hyphens or in camel case. An id has digits, or is hexadecimal. */
const pathWord = /^(?![a-f]{8,}$)_?[A-Za-z][a-z]+(?:[_-]?[A-Za-z][a-z]{2,}|[_-][a-z]+)*$/;
/** What follows such a part of a path is a key or a credential. */
const beforeValue = /^(?:kv|keys?|tokens?|secrets?|passwords?|sessions?)$/i;

/**
 * A statement begins a request, or follows the binary head of a message, as in the protocols of PostgreSQL and MySQL. The last byte of that
 * head may look like a letter.
 */
const sqlStatement =
  // oxlint-disable-next-line no-control-regex -- the protocols are binary
  /(?:^|[\0-\x1f]|\0\0[\0-\x08].)\s*(?:\/\*.*?\*\/\s*)?(select|insert|update|delete|replace|merge|with|begin|start transaction|commit|rollback|savepoint|release|create|alter|drop|truncate|lock table|listen|notify|call|copy)(?![\w-])([^\0]*)/is;
const tableName = String.raw`["\x60]?(?:\w+["\x60]?\.["\x60]?)?([A-Za-z_]\w{0,40})`;
/** For each verb, the word before its table, and the table. */
const tables: Readonly<Record<string, RegExp>> = {
  select: new RegExp(String.raw`\b(from)\s+${tableName}`, 'i'),
  delete: new RegExp(String.raw`^\s+(from)\s+${tableName}`, 'i'),
  insert: new RegExp(String.raw`^\s+(?:\w+\s+){0,2}?(into)\s+${tableName}`, 'i'),
  update: new RegExp(String.raw`^\s+()${tableName}[^=]*\bset\b`, 'i'),
};

/** Other protocols get only a verb: the first word of a line, or that of a field which names the operation. */
const verbs =
  /^(?:get|gets|set|put|add|cas|append|incr|decr|delete|del|read|write|find|insert|update|remove|pub|sub|publish|subscribe|send|push|pop|enqueue|dequeue|reserve|claim|take|ack|nack|done|lock|unlock|acquire|renew|release|prepare|commit|abort|ping|auth|login|hello)$/i;
const firstWord = /^([A-Za-z]+)[ \r\n]|"(?:op|cmd|command|method|action|type)": ?"([A-Za-z]+)"/;

/** Such as `SADD`, `CLIENT SETNAME`, `POST orders pay` or `insert into orders`. `text`: its first bytes, as Latin-1. Empty: it has none. */
export function requestName(text: string): string {
  if (tlsRecord.test(text)) return '';
  const words = redisWords(Buffer.from(text, 'latin1'), 0) ?? httpWords(text) ?? sqlWords(text) ?? otherWords(text);
  return words.filter(Boolean).slice(0, wordsMax).join(' ');
}

/** The name of a command of Redis that came as a plain line. */
export function inlineName(text: string): string {
  return commandWords(inlineWords(Buffer.from(text, 'latin1')) ?? []).join(' ');
}

/** A transaction is told by its first command. */
function redisWords(data: Buffer, start: number): readonly string[] | null {
  const found = redisCommandAt(data, start);
  if (found === null) return null;
  const words = commandWords(found.words);
  return words[0]?.toUpperCase() === 'MULTI'
    ? [...words, ...(redisWords(data, found.end ?? data.length) ?? [])]
    : words;
}

function commandWords(words: readonly Buffer[]): readonly string[] {
  const [command = '', next = ''] = words.slice(0, 2).map((word) => word.toString('latin1'));
  if (!redisCommandName.test(command)) return [];
  return hasSubcommands.test(command) && subcommand.test(next) ? [command, next] : [command];
}

function httpWords(text: string): readonly string[] | null {
  const { method = '', target = '' } = httpRequestStart(text) ?? {};
  if (!target.startsWith('/')) return null;
  const parts = target.replace(/[?#;].*/, '').split('/');
  const isWord = (part: string, at: number): boolean =>
    part.length >= 3 && part.length <= 24 && pathWord.test(part) && !beforeValue.test(parts[at - 1] ?? '');
  return [method, ...parts.filter(isWord)];
}

function sqlWords(text: string): readonly string[] | null {
  const [, verb, rest = ''] = sqlStatement.exec(text) ?? [];
  if (verb === undefined) return null;
  const pattern = tables[/^(?:replace|merge)$/i.test(verb) ? 'insert' : verb.toLowerCase()];
  const [, before = '', table = ''] = pattern?.exec(rest.replaceAll(/'[^']*(?:'|$)/g, "''")) ?? [];
  // The partitions of a table are one kind.
  return [verb, before, table.replace(/_?\d.*/, '')];
}

function otherWords(text: string): readonly string[] {
  const [, ofLine, ofField] = firstWord.exec(text) ?? [];
  return [ofLine ?? ofField ?? ''].filter((word) => verbs.test(word));
}
