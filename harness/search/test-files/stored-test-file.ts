/** The test files in the directory of a run. One that later work may replace ends with its checksum, so that an edit by its user shows. */
import { hash } from 'node:crypto';
import { existsSync, readdirSync, renameSync, symlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { errorLine, fileTextOrNull, orElse, UsageError } from '#foundation';
import { YamlValue } from '#harness/plan';
import { type RunFiles, storeWhole } from '#harness/stored';
import { type TestFile, testFileSchema } from './test-file.ts';

const sealWords = '# Ballotproof may replace this file by a better one, unless you edit it.';

/** The name of `test.yaml`, and of the files for further violations of the same run. */
export const testFileName: RegExp = /^test(?:-\d+)?\.yaml$/;

/** Writes a file, unless the one at `path` is final or edited, or has a rate that the new one lacks. @throws UsageError */
export function storeTestFile(path: string, text: string, { isFinal }: Readonly<{ isFinal: boolean }>): void {
  if (!givesWay(path, text)) return;
  try {
    storeWhole(path, isFinal ? text : sealed(text), { isExact: true });
  } catch (error) {
    throw new UsageError(
      `the regression test cannot be written: ${errorLine(error)}. Copy the run to a folder with room that you can write.`,
    );
  }
}

/** Lets `path` lead to the better file of another run, by the rules of `storeTestFile`. A run that is read-only stays as it is. */
export function linkTestFile(path: string, better: string): void {
  const text = fileTextOrNull(better);
  if (text === null || path === better || !givesWay(path, text)) return;
  const draft = `${path}.${process.pid}`;
  orElse(() => {
    symlinkSync(relative(dirname(path), better), draft);
    renameSync(draft, path);
  }, undefined);
}

/** Whether the file is as Ballotproof has written it, and was not meant to stay. */
export function mayReplace(path: string): boolean {
  const text = orElse(() => fileTextOrNull(path), null);
  return text !== null && text === sealed(withoutSeal(text));
}

/** Whether the file still waits for runs that show how often it fails, and nobody has edited it. */
export function isFirstTestFile(path: string): boolean {
  return mayReplace(path) && !hasCounts(readTestFile(path));
}

export function withoutSeal(text: string): string {
  const at = text.lastIndexOf(`\n${sealWords}`);
  return at < 0 ? text : text.slice(0, at) + text.slice(at + 1).replace(/^.*\n?/, '');
}

/** The paths of all test files of a run, beginning with `test.yaml`. */
export function testFilesIn(files: RunFiles): readonly string[] {
  const names = orElse(() => readdirSync(files.directory), []).filter((name) => testFileName.test(name));
  const paths = names.toSorted().map((name) => join(files.directory, name));
  return [...new Set([files.test, ...paths])].filter((path) => existsSync(path));
}

/** The file of a run that records this kind of violation, or else the first path that is free. */
export function testPathFor(files: RunFiles, kind: string): string {
  const own = testFilesIn(files).find((path) => readTestFile(path)?.failure?.includes(kind));
  if (own !== undefined) return own;
  let path = files.test;
  for (let number = 2; existsSync(path); number++) path = join(files.directory, `test-${number}.yaml`);
  return path;
}

/** Null: it is missing or wrong. */
export function readTestFile(path: string, text?: string): TestFile | null {
  return orElse(() => YamlValue.read(path, text).parsed(testFileSchema), null);
}

function givesWay(path: string, text: string): boolean {
  if (!existsSync(path)) return true;
  return hasCounts(readTestFile(path, text)) ? mayReplace(path) : isFirstTestFile(path);
}

function hasCounts(file: TestFile | null): boolean {
  return (file?.failed ?? file?.builds) !== undefined;
}

function sealed(text: string): string {
  return `${text}\n${sealWords} (${hash('sha256', text).slice(0, 12)})\n`;
}
