/**
 * The architectures that can be traced, under Node's names. Each has a folder that implements the two types of `types.ts`.
 * The entry point is `architecture`, which has the facts about this machine and needs no FFI.
 * What talks to the kernel is in `processor.ts`, which `#simulator/tracer` exports.
 */
import { arm64 } from './arm64/facts.ts';
import type { Architecture } from './types.ts';
import { x64 } from './x64/facts.ts';

export * as arm64Constants from './arm64/constants.ts';
export type { Architecture, FieldType } from './types.ts';
export * as x64Constants from './x64/constants.ts';

export const architectures: Readonly<Record<'x64' | 'arm64', Architecture>> = { x64, arm64 };

/** That of this process. Where it has none, `missingForTracer` refuses before anything is traced. */
export const architecture: Architecture = process.arch === 'arm64' ? arm64 : x64;

export const REGISTER: Architecture['registers'] = architecture.registers;
