import { expect, test } from 'vitest';
import { failureKind } from './failure-kind.ts';

const kind = (sentence: string): string => failureKind({ fingerprint: 'same check', sentence });
const crash = (node: string, line: string): string => `${node} ended by itself (status 2); first error line: ${line}`;

test.each([
  ['Missed event on n1: subscriber 0 went from revision 3 to 5.', 'Missed event: subscriber 2 went from 13 to 15.'],
  [crash('n1', '12:00:01 panic: tocommit(7) at 0xc0ffee'), crash('n2', '12:00:09 panic: tocommit(81) at 0x1f')],
])('"%s" and "%s" are one kind', (one, other) => expect(kind(one)).toBe(kind(other)));

test.each([
  ['Missed event on n1: subscriber 0 went on.', 'Watch went back in time on n1: subscriber 0 went on.'],
  [crash('n1', '{"level":"panic","msg":"no snapshot"}'), crash('n1', '{"level":"panic","msg":"short log"}')],
])('"%s" and "%s" are two kinds', (one, other) => expect(kind(one)).not.toBe(kind(other)));
