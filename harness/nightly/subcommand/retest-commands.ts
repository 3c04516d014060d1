import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { commandWords, orElse, shellQuoted, UsageError } from '#foundation';
import { filesPattern } from '#nemesis';

/**
 * One command for each test file, so that the failure of one hides nothing of another. `given`: the files, and then the options of `retest`.
 * No shell reads it, so a `*` in the name of a file is expanded here.
 * @throws UsageError if that gives no file
 */
export function retestCommands(given: string): readonly string[] {
  const words = commandWords(given);
  const end = words.findIndex((word) => word.startsWith('-'));
  const patterns = end < 0 ? words : words.slice(0, end);
  if (patterns.length === 0)
    throw new UsageError('name the regression tests before the options, such as faults/*.yaml.');
  const options = words.slice(patterns.length);
  return patterns.flatMap(matchingFiles).map((file) => ['retest', file, ...options].map(shellQuoted).join(' '));
}

function matchingFiles(pattern: string): readonly string[] {
  if (!pattern.includes('*')) return [pattern];
  const folder = dirname(pattern);
  const wanted = filesPattern(basename(pattern));
  const names = orElse(() => readdirSync(folder), []).filter((name) => !name.startsWith('.') && wanted.test(name));
  if (names.length === 0)
    throw new UsageError(
      `no file matches ${pattern}; copy the test.yaml of a finding there, or write one with "export --test".`,
    );
  return names.toSorted().map((name) => join(folder, name));
}
