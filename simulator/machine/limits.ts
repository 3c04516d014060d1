/** The resource limits that programs see. They are those of a usual server, whatever the user's shell has set. */
import { readFileSync } from 'node:fs';
import { type Arguments, NativeBuffer, syscall } from '#simulator/tracer';
import { RLIMIT_NOFILE, SYS } from '#simulator/tracer/constants';
import { rlimit } from '#simulator/tracer/structures';
import { page } from '../clock/clock-code.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { giveFileLimit } from './file-limit.ts';

/** In the order of their numbers. */
const names =
  `cpu fsize data stack core rss nproc nofile memlock as locks sigpending msgqueue nice rtprio rttime`.split(' ');
const unlimited = -1;
const stackBytes = 8 * 2 ** 20;
/** Programs cannot change these. */
const constant: Readonly<Record<string, number>> = {
  nproc: 65_536,
  memlock: 8 * 2 ** 20,
  sigpending: 65_536,
  msgqueue: 819_200,
  nice: 0,
  rtprio: 0,
};
/** Below these real limits a run may differ. */
const needed: Readonly<Record<string, number>> = {
  ...Object.fromEntries(['cpu', 'fsize', 'data', 'as'].map((name) => [name, Number.POSITIVE_INFINITY])),
  stack: stackBytes,
  nproc: 4096,
  nofile: 4096,
};
/** The soft limits at the start, unless they are the hard ones. That of the stack decides where libraries are mapped. */
const soft: Readonly<Record<string, number>> = { stack: stackBytes, core: 0 };

const pair = new NativeBuffer(rlimit.sizeof);
const realHard: readonly number[] = names.map((_, resource) => {
  syscall(SYS.prlimit64, 0, resource, 0, pair.address);
  return rlimit.rlim_max.get(pair.bytes);
});

/** The real hard limits that are too low, such as `nofile=256`. */
export const lowLimits: readonly string[] = names.flatMap((name, resource) => {
  const hard = realHard[resource] ?? unlimited;
  return hard !== unlimited && hard < (needed[name] ?? 0) ? [`${name}=${hard}`] : [];
});

/** Sets the soft limits of the supervisor, which all programs inherit. */
export function resetLimits(): void {
  for (const [resource, name] of names.entries()) {
    rlimit.rlim_cur.set(pair.bytes, withinHard(resource, soft[name] ?? unlimited));
    rlimit.rlim_max.set(pair.bytes, withinHard(resource, unlimited));
    syscall(SYS.prlimit64, 0, resource, pair.address, 0);
  }
}

/** For a limit that is not constant, the real hard limit stands for none. */
export function giveLimit(thread: Thread, args: Arguments<'getrlimit setrlimit prlimit64'>): void {
  const { resource, valueAt = 0, oldAt = 0 } = args;
  if (resource === RLIMIT_NOFILE) return giveFileLimit(thread, args);
  const { memory, process } = thread;
  const limit = constant[names[resource] ?? ''];
  const hard = realHard[resource] ?? unlimited;
  if (limit !== undefined) {
    if (oldAt !== 0) memory.writeWords(oldAt, limit, limit);
    return thread.answer(0);
  }
  if (hard === unlimited) return;
  const pairAt = (address: number): readonly number[] => [
    memory.get(rlimit.rlim_cur, address),
    memory.get(rlimit.rlim_max, address),
  ];
  const copyAt = process.space.clockPage + page.path;
  if (valueAt !== 0) memory.writeWords(copyAt, ...pairAt(valueAt).map((value) => withinHard(resource, value)));
  if (thread.execute(valueAt === 0 ? undefined : { valueAt: copyAt }) < 0 || oldAt === 0) return;
  const [oldSoft = 0, oldHard = 0] = pairAt(oldAt);
  const isUsual = oldSoft === soft[names[resource] ?? ''];
  memory.writeWords(oldAt, oldSoft === hard && !isUsual ? unlimited : oldSoft, oldHard === hard ? unlimited : oldHard);
}

/** The text of /proc/self/limits. It has the limits at the start, and the current one of open files. */
export function limitsText({ fileLimits }: Process): string {
  const [header = '', ...lines] = readFileSync('/proc/self/limits', 'latin1').split('\n');
  const rows = names.map((name, resource) => {
    const limits = resource === RLIMIT_NOFILE ? fileLimits : [constant[name] ?? soft[name], constant[name]];
    const line = lines[resource] ?? '';
    return line.slice(0, 26) + limits.map((limit) => String(limit ?? 'unlimited').padEnd(21)).join('') + line.slice(68);
  });
  return `${[header, ...rows].join('\n')}\n`;
}

function withinHard(resource: number, value: number): number {
  const hard = realHard[resource] ?? unlimited;
  return hard !== unlimited && (value < 0 || value > hard) ? hard : value;
}
