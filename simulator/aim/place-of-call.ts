import { constants, readlinkSync } from 'node:fs';
import { hiddenSecrets, logMessage } from '#foundation';
import type { DiskCall, Place } from '#interfaces';
import { usualStackSize } from '#nemesis';
import { callNumbers, numbersOfKind, pathAt, spansOf } from '#simulator/tracer';
import { AT_FDCWD } from '#simulator/tracer/constants';
import { statusAt } from '../disk/name-journal.ts';
import { nodePlaces } from '../places.ts';
import type { Thread } from '../processes/thread.ts';
import { filePattern } from './file-pattern.ts';
import { OwnFunctions } from './own-functions.ts';
import { type Frame, ownStack } from './own-stack.ts';

/** A place at which a thread stands. `detail`: the path of the file, or what is written to the log. */
export type Visit = Readonly<{ place: Place; functions: readonly Frame[]; detail: string }>;

const deepStackSize = 24;
const lineBytesMax = 2048;

const kinds: ReadonlyMap<number, DiskCall> = new Map(
  (
    [
      ['write', numbersOfKind.write],
      ['sync', numbersOfKind.sync],
      ['rename', numbersOfKind.rename],
      ['create', callNumbers('creat mkdir mkdirat')],
      ['open', callNumbers('open openat')],
      ['read', callNumbers('read readv getdents64')],
      ['unlink', callNumbers('unlink unlinkat rmdir')],
      ['truncate', callNumbers('truncate ftruncate')],
      ['allocate', callNumbers('fallocate')],
    ] as const
  ).flatMap(([kind, numbers]) => numbers.map((number) => [number, kind] as const)),
);

/**
 * The place of the call at which a thread of a node stands. Null: the call concerns neither its disk nor its log. `lines`: in which
 * programs a line of the log is a place.
 */
export function placeOfCall(thread: Thread, lines: 'all' | 'without-functions' | 'none'): Visit | null {
  const isRead = thread.world.request.failsReads === true && numbersOfKind.read.includes(thread.registers.call);
  const call = isRead ? 'read' : kinds.get(thread.registers.call);
  if (call === undefined) return null;
  const { host, process, args } = thread;
  const { descriptor } = args;
  if (descriptor === undefined) return visitOfPath(thread, call);
  if (host.streams.of(process, descriptor) !== undefined) return null;
  const file = thread.inspect(descriptor);
  if (file === null) return null;
  if (file.device === host.disk?.device)
    return visitOf(thread, call, readlinkSync(`/proc/${thread.tid}/fd/${descriptor}`).replace(/ \(deleted\)$/, ''));
  if (call !== 'write' || lines === 'none' || !host.log.isOutput(file)) return null;
  return lines === 'all' || OwnFunctions.of(process).isEmpty ? lineOf(thread) : null;
}

/** The same call with a stack that goes up to each of these functions, if the usual stack does not get that far. */
export function deepVisits(thread: Thread, { place, detail }: Visit, callers: readonly string[]): readonly Visit[] {
  if (place.kind !== 'call' || place.stack.length < usualStackSize || callers.length === 0) return [];
  return ownStack(thread, deepStackSize).flatMap(({ name }, at, all) => {
    if (at < usualStackSize || !callers.includes(name)) return [];
    const functions = all.slice(0, at + 1);
    return { place: { ...place, stack: functions.map((own) => own.name) }, functions, detail };
  });
}

/** For a call that names a path. Null: that is not on the disk, or the call will do nothing. */
function visitOfPath(thread: Thread, call: DiskCall): Visit | null {
  const { tid, host, args } = thread;
  const { folder = AT_FDCWD, nameAt = 0, flags = 0 } = args;
  const path = pathAt(tid, folder, nameAt);
  const outside = host.root.outside(path, call !== 'unlink' && call !== 'rename');
  if (host.disk?.names.has(outside) !== true) return null;
  const isThere = statusAt(outside) !== undefined;
  if (call === 'open' && (flags & (isThere ? constants.O_TRUNC : constants.O_CREAT)) !== 0)
    return visitOf(thread, 'create', path);
  const works = call === 'create' ? !isThere || thread.callName === 'creat' : isThere || call === 'rename';
  return works ? visitOf(thread, call, path) : null;
}

function visitOf(thread: Thread, call: DiskCall, path: string): Visit {
  const { name } = thread.host;
  const directory = `${nodePlaces(name).directory}/`;
  const detail = shown(thread, path.startsWith(directory) ? path.slice(directory.length) : path);
  const functions = ownStack(thread, usualStackSize);
  const stack = functions.map((own) => own.name);
  return { place: { kind: 'call', call, files: filePattern(detail, name), stack }, functions, detail };
}

function lineOf(thread: Thread): Visit | null {
  const { memory, args, world } = thread;
  const parts = spansOf(memory, args).map(({ address, length }) =>
    memory.read(address, Math.max(0, Math.min(length, lineBytesMax))),
  );
  const detail = hiddenSecrets(Buffer.concat(parts).toString(), world.request.secrets);
  const words = logMessage(detail.replace(/^\n+/, '').split('\n', 1).join(), world.request.nodes);
  return { place: { kind: 'line', words }, functions: [], detail };
}

/** The node chose the name, and it ends up in a terminal. */
function shown({ world }: Thread, path: string): string {
  return hiddenSecrets(path, world.request.secrets).replaceAll(/\p{Cc}/gu, '?');
}
