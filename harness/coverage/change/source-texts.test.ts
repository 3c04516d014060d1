import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { SourceTexts } from './source-texts.ts';

function textOf(name: string, file: string, source: string, builtMs = Number.POSITIVE_INFINITY): string | undefined {
  const folder = testFolder('ballotproof-source-');
  writeFileSync(join(folder, file), source);
  const texts = new SourceTexts(builtMs, [join(folder, file)], []);
  texts.note(name, join(folder, file));
  return texts.of(name)?.replaceAll(' ', '');
}

test('finds a function in C, and not its calls, its declaration or its comments', () => {
  const source = 'int f(int); void g() { if (f(1)) { f(2); } }\nint f(int n) { /* } */ puts("}"); }';
  expect(textOf('f', 'a.c', source)).toBe('f(intn){puts("}");');
});

test('finds a method in Go by its receiver', () => {
  const source = 'func (a *A) f() { for a.f() { one } }\nfunc (b *B) f() interface{} { two }';
  expect(textOf('x.org/p.(*B).f', 'a.go', source)).toBe('f()interface{}{two');
});

test('does not trust a file that is newer than the build', () => {
  expect(textOf('f', 'a.c', 'void f() {}', 0)).toBeUndefined();
});
