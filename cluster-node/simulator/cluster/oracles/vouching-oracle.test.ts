import { expect, test } from 'vitest';
import { asValue } from '#cluster-node';
import { VouchingOracle } from './vouching-oracle.ts';

const names = ['n1', 'n2'];

test('a decision may be executed after its coordinator has announced it, but not after another node has reported it', () => {
  const oracle = new VouchingOracle(names);
  oracle.onReceived(1, { kind: 'chosen', entries: [[1, asValue('x')]], next: 2, vouched: true });
  oracle.onReceived(1, { kind: 'chosen', entries: [[2, asValue('y')]], next: 3 });
  expect(() => oracle.onExecuted(1, 1)).not.toThrow();
  expect(() => oracle.onExecuted(1, 2)).toThrow('n2 executes instance 2, but no coordinator announced it');
  expect(() => oracle.onExecuted(0, 1)).toThrow('n1 executes instance 1');
});

test('a read index covers only the instances that were chosen when it was first requested', () => {
  const oracle = new VouchingOracle(names);
  oracle.onSent(1, { kind: 'read-request', id: 7 }, 1);
  oracle.onSent(1, { kind: 'read-request', id: 7 }, 2);
  oracle.onReceived(1, { kind: 'read-index', id: 7, instance: 2 });
  expect(() => oracle.onExecuted(1, 1)).not.toThrow();
  expect(() => oracle.onExecuted(1, 2)).toThrow('n2 executes instance 2');
});

test('a read index covers nothing above itself, until a second answer raises it', () => {
  const oracle = new VouchingOracle(names);
  oracle.onSent(1, { kind: 'read-request', id: 7 }, 2);
  oracle.onReceived(1, { kind: 'read-index', id: 7, instance: 1 });
  expect(() => oracle.onExecuted(1, 2)).toThrow('n2 executes instance 2');
  oracle.onReceived(1, { kind: 'read-index', id: 7, instance: 2 });
  expect(() => oracle.onExecuted(1, 2)).not.toThrow();
});

test('a restarted node may execute an instance again', () => {
  const oracle = new VouchingOracle(names);
  oracle.onAnnounced(0, 1);
  oracle.onExecuted(0, 1);
  expect(() => oracle.onExecuted(0, 1)).not.toThrow();
});
