import { expect, test } from 'vitest';
import { isAskedEnd } from './asked-end.ts';

test('an unrequested exit is always unexpected', () => {
  expect(isAskedEnd('none', 'exited with status 0')).toBe(false);
  expect(isAskedEnd('none', 'exited with status 0', { choosesStatus: true })).toBe(false);
});

test('after SIGTERM the built-in node must exit with status 0, and other systems may choose', () => {
  expect(isAskedEnd('stop', 'exited with status 0')).toBe(true);
  expect(isAskedEnd('stop', 'exited with status 1')).toBe(false);
  expect(isAskedEnd('stop', 'exited with status 1', { choosesStatus: true })).toBe(true);
});

test.each([143, 130, 255])('a server may answer SIGTERM with the status %i', (status) => {
  expect(isAskedEnd('stop', `exited with status ${status}`, { choosesStatus: true })).toBe(true);
});

test('a crash during shutdown is unexpected for any node', () => {
  expect(isAskedEnd('stop', 'exited with status 139', { choosesStatus: true })).toBe(false);
  expect(isAskedEnd('kill', 'exited with status 1', { choosesStatus: true })).toBe(false);
});
