import { arm64Processor } from './arm64/processor.ts';
import type { Processor } from './types.ts';
import { x64Processor } from './x64/processor.ts';

export const processor: Processor = process.arch === 'arm64' ? arm64Processor : x64Processor;
