import { expect, test } from 'vitest';
import { etcdCasModel } from './etcd-cas.ts';

test('compares lists and objects by their contents', () => {
  const state = { value: [1] };
  expect(etcdCasModel.step(state, { f: 'read' }, [1])).toEqual(state);
  expect(etcdCasModel.step(state, { f: 'cas', from: [1], to: 2 }, undefined)).toEqual({ value: 2 });
  expect(etcdCasModel.step(state, { f: 'failed-cas', from: [1], to: 2 }, undefined)).toBeNull();
});
