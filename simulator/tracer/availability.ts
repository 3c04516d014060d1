/** Whether programs can be traced here. This file loads no FFI. */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';

/** The prebuilt binary of koffi. The package `koffi` only chooses it, and has an install script, which makes `pnpm add` fail. */
export const ffiPackage = '@koromix/koffi-linux-x64';

type Machine = Readonly<{ platform: string; arch: string; ffiFolder: string | null }>;

/** The reason why the tracer cannot work on this machine, with the remedy; null: nothing is missing. */
export function missingForTracer(
  { platform, arch, ffiFolder: folder }: Machine = {
    platform: process.platform,
    arch: process.arch,
    ffiFolder: ffiFolder(),
  },
): string | null {
  if (platform !== 'linux' || arch !== 'x64') return `it needs Linux on x86-64, and this is ${platform} on ${arch}`;
  return folder === null ? `it needs the optional package koffi; run "npm install ${ffiPackage}"` : null;
}

/** The folder of the FFI package, which has no dependencies; null: it is not installed. */
export function ffiFolder(): string | null {
  try {
    return dirname(createRequire(import.meta.url).resolve(ffiPackage));
  } catch {
    return null;
  }
}
