/** Leads all that the Antithesis SDKs of a node report to its files in the run, whatever library and variables its programs have. */
import { hash } from 'node:crypto';
import { constants, existsSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileTextOrNull, orElse, perRun } from '#foundation';
import { AT_BASE, O_ACCMODE, O_CLOEXEC } from '#simulator/tracer/constants';
import { nodePlaces, places } from '../places.ts';
import type { Thread } from '../processes/thread.ts';
import { auxiliaryVector } from './elf.ts';
import { sdkLibrary, sdkLibraryPath } from './sdk-library.ts';

/** The path of a descriptor begins with the root of its node. */
const sdkOutput = new RegExp(`${places.run}/nodes/[^/]+/assertions/(?:[^/]+/)?\\w+\\.jsonl?$`);
const variable = 'ANTITHESIS_SDK_LOCAL_OUTPUT';

/** By the origin of a root and the path. */
const programsWithSdk = perRun(() => new Map<string, boolean>());

/** Whether programs write their assertions to the file. Most SDKs empty it when they start, which would hide failures. So it only grows. */
export function isAppendOnly(path: string): boolean {
  return sdkOutput.test(path);
}

/** The library that a program gets when it opens `path`; null: it wants none. A stub in another folder is replaced only for a loader. */
export function openedSdkLibrary(thread: Thread, path: string, flags: number): string | null {
  if (basename(path) !== basename(sdkLibraryPath) || (flags & O_ACCMODE) !== constants.O_RDONLY) return null;
  const isWanted =
    path === sdkLibraryPath || ((flags & O_CLOEXEC) !== 0 && existsSync(thread.host.root.outside(path, true)));
  return isWanted && thread.host.isNode ? stagedLibrary(thread) : null;
}

/**
 * The same when it asks about `path`; null: it sees none, undefined: it asks about something else. A static program may be unable to load
 * one, and its SDK would exit.
 */
export function seenSdkLibrary(thread: Thread, path: string): string | null | undefined {
  if (path !== sdkLibraryPath || !thread.host.isNode) return undefined;
  if (auxiliaryVector(readFileSync(`/proc/${thread.tid}/auxv`)).get(AT_BASE) === 0) return null;
  return stagedLibrary(thread);
}

/** `name=value` for a new program that has an SDK, but has lost our variable. Without cgo, the SDK for Go knows no other way. */
export function lostSdkVariable(thread: Thread): string | null {
  if (!thread.host.isNode || givenFolder(thread) !== null) return null;
  const program = `/proc/${thread.tid}/exe`;
  const key = `${thread.host.root.origin}:${readlinkSync(program)}`;
  const hasSdk = programsWithSdk().get(key) ?? orElse(() => readFileSync(program).includes(variable), false);
  programsWithSdk().set(key, hasSdk);
  const path = `${usualFolder(thread)}/local.jsonl`;
  return hasSdk && existsSync(path) ? `${variable}=${path}` : null;
}

function stagedLibrary(thread: Thread): string {
  const output = `${givenFolder(thread) ?? usualFolder(thread)}/whole.jsonl`;
  const path = `${places.staged}/${hash('sha1', output).slice(0, 16)}-${basename(sdkLibraryPath)}`;
  if (!existsSync(path)) writeFileSync(path, sdkLibrary(output), { mode: 0o755 });
  return path;
}

/** Each start of a test command has a folder of its own. */
function givenFolder({ tid }: Thread): string | null {
  const variables = (fileTextOrNull(`/proc/${tid}/environ`) ?? '').split('\0');
  const path = variables.find((one) => one.startsWith(`${variable}=`))?.slice(variable.length + 1) ?? '';
  return isAppendOnly(path) ? path.slice(0, path.lastIndexOf('/')) : null;
}

/** The services of a set-up have the inner one. */
function usualFolder({ host }: Thread): string {
  const folder = `${nodePlaces(host.name).directory}/assertions`;
  return existsSync(`${folder}/main`) ? `${folder}/main` : folder;
}
