/** The architectures that can be traced, under Node's names. This file needs no FFI. */
import { arm64 } from './arm64/index.ts';
import type { Architecture } from './types.ts';
import { x64 } from './x64/index.ts';

export type { Architecture } from './types.ts';

export const architectures: Readonly<Record<'x64' | 'arm64', Architecture>> = { x64, arm64 };

/** That of this process. Where it has none, `missingForTracer` refuses before anything is traced. */
export const architecture: Architecture = process.arch === 'arm64' ? arm64 : x64;

export const REGISTER: Architecture['registers'] = architecture.registers;
