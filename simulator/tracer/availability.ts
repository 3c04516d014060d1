/** Whether programs can be traced here. This file loads no FFI. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { orElse } from '#foundation';
import { architecture, architectures } from './architecture/index.ts';

/** The prebuilt binary of koffi. The package `koffi` only chooses it, and has an install script, which makes `pnpm add` fail. */
export const ffiPackage: string = `@koromix/koffi-linux-${process.arch}`;

type Machine = Readonly<{ platform: string; arch: string; ffiFolder: string | null }>;

/** The reason why the tracer cannot work on this machine, with the remedy; null: nothing is missing. */
export function missingForTracer(
  { platform, arch, ffiFolder: folder }: Machine = {
    platform: process.platform,
    arch: process.arch,
    ffiFolder: ffiFolder(),
  },
): string | null {
  if (platform !== 'linux' || !Object.hasOwn(architectures, arch))
    return `it needs Linux on x86-64 or arm64, and this is ${platform} on ${arch}`;
  return folder === null ? `it needs the optional package koffi; run "npm install ${ffiPackage}"` : null;
}

/** The folder of the FFI package, which has no dependencies; null: it is not installed. */
export function ffiFolder(): string | null {
  return orElse(() => dirname(createRequire(import.meta.url).resolve(ffiPackage)), null);
}

/** Why the supervisor cannot work with the pages of this kernel; null: it can. `smaps`: as in `/proc`. */
export function missingPageSize(smaps: string = ownMappings()): string | null {
  const size = /^KernelPageSize: +(\d+) kB/m.exec(smaps)?.[1] ?? '4';
  return size === '4'
    ? null
    : `it needs a kernel with pages of 4 KiB, and this one has ${size} KiB; use a virtual machine with such a kernel`;
}

/** Empty if the architecture has only one size. */
function ownMappings(): string {
  return architecture.elf.pageBytesMax === 4096 ? '' : orElse(() => readFileSync('/proc/self/smaps', 'latin1'), '');
}
