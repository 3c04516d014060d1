import { expect, test } from 'vitest';
import { withBaseBuilds } from './base-builds.ts';
import { composeSources } from './compose-build.ts';

/** The names of the contexts that are builds. */
function basesOf(text: string, more: object = {}): readonly string[] {
  const db = { image: 'db', build: { context: '/db', dockerfile_inline: text, ...more } };
  const services = { db, base: { image: 'base:latest', build: '/base' }, tools: { build: '/tools' } };
  const { contexts } = composeSources(withBaseBuilds(db, { name: 'shop', services }).build ?? '');
  return Object.keys(contexts).filter((name) => typeof contexts[name] !== 'string');
}

test.each<[string, readonly string[]]>([
  ['ARG FROM=docker.io/library/base\nFROM $FROM', ['base']],
  ['FROM base:1\nCOPY --from=shop-tools /a /', ['shop-tools']],
  ['FROM debian AS base\nFROM base', []],
  ['FROM db', []],
])('%j rests on the builds %j', (text, names) => {
  expect(basesOf(text)).toEqual(names);
});

test('a further context decides what its name stands for', () => {
  const contexts = { base: '/elsewhere', other: 'docker-image://base' };
  expect(basesOf('FROM base\nFROM other', { additional_contexts: contexts })).toEqual(['other']);
});

test('a stage that has the name of the built image that it begins with is refused', () => {
  expect(() => basesOf('FROM base AS base')).toThrow('rename the stage');
});
