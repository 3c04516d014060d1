import { globSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, test } from 'vitest';
import { documentedCommands } from './testing/documented-commands.ts';

const root = join(import.meta.dirname, '..');

/** Commands that start no real nodes and always print the same output. */
const repeatable = [
  'check',
  'hunt',
  'list',
  'quorum check',
  'quorum compare',
  'quorum list',
  'replay',
  'run register --environment sim',
  'shrink',
];

// A temporary directory for the commands' output files, with links to their input files.
const directory = mkdtempSync(join(tmpdir(), 'documented-output-'));
for (const name of ['examples', 'testdata']) symlinkSync(join(root, name), join(directory, name));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** A command after `$` in a code block, with the output below it. */
type Shown = Readonly<{ place: string; argv: readonly string[]; output: string }>;

const shown = globSync(['*.md', 'docs/**/*.md'], { cwd: root })
  .toSorted()
  .flatMap((file) => shownOutputs(file, readFileSync(join(root, file), 'utf8')))
  .filter(({ argv }) => repeatable.some((name) => argv.join(' ').startsWith(name)));

function shownOutputs(file: string, text: string): readonly Shown[] {
  return Array.from(text.matchAll(/^```\n(\$ npx ballotproof [^\n]*)\n([^]*?)^```$/gm)).flatMap((match) => {
    const line = text.slice(0, match.index).split('\n').length + 1;
    const [command] = documentedCommands(file, match[1] ?? '');
    return command === undefined ? [] : [{ place: `${file}:${line}`, argv: command.argv, output: match[2] ?? '' }];
  });
}

/** The documented output as parts that must appear in order in the real output. A line `…` stands for omitted lines. */
function partsOf(output: string): readonly string[] {
  return output.split(/^…\n/m).filter((part) => part !== '');
}

describe('the documented output matches what the command prints', () => {
  test.each(shown.map((one) => [one.place, one.argv.join(' '), one] as const))(
    '%s: ballotproof %s',
    async (_place, _text, { argv, output }) => {
      const bin = join(root, 'bin', 'ballotproof.mjs');
      const { stdout } = await execa(process.execPath, [bin, ...argv], { cwd: directory, reject: false });
      let rest = `${stdout}\n`;
      for (const part of partsOf(output)) {
        expect(rest).toContain(part);
        rest = rest.slice(rest.indexOf(part) + part.length);
      }
    },
  );

  test('and the docs contain sample output', () => expect(shown.length).toBeGreaterThan(2));
});
