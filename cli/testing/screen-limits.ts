import { expect } from 'vitest';
import { screenSize } from '#foundation';

/** A command, or a path after its label. Users copy these, so they are never wrapped. */
const isToCopy = /^(?:[^:]{1,20}: +| *)(?:npx |npm |ballotproof |cp |gdb |dlv |[^\s:]*\/\S*$)/;

/** Fails unless the answer of a command fits one screen. */
export function expectOneScreen(stdout: string): void {
  expectShortLines(stdout);
  expect(stdout.trimEnd().split('\n').length, stdout).toBeLessThanOrEqual(screenSize.lines);
}

/** Fails if a line of progress or of an answer is wider than the screen. */
export function expectShortLines(output: string): void {
  expect(output.split('\n').filter((line) => line.length > screenSize.columns && !isToCopy.test(line))).toEqual([]);
}
