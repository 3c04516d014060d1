import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { findingArguments, findingFile, findings } from './findings.ts';
import { knownSystems } from './known-systems.ts';
import { openTestFiles } from './open-test-files.ts';
import type { PublishedBug } from './published-bug.ts';

const page = ['track-record.md', 'README.md']
  .map((path) => readFileSync(join(import.meta.dirname, path), 'utf8'))
  .join('')
  .replaceAll(/ ?\| ?/g, '|');

/** The expected table row of a finding. The page adds how often it was seen. */
function row({ name, sentence, published, kind, version, fixed }: PublishedBug): string {
  if (published === undefined) return `|\`${name}\`|${sentence}|${version}|`;
  const versions = kind === 'real bug' ? `${version}|${fixed ?? 'no package'}` : `${kind}, ${version}`;
  return `|\`${name}\`|${sentence}|[${published.title}](${published.url})|${versions}|`;
}

function command(finding: PublishedBug, isControl: boolean): string {
  return ['npx ballotproof', ...findingArguments(finding, isControl).map(shellQuoted)].join(' ');
}

test.each(findings.map((finding) => [finding.name, finding] as const))(
  '%s is in the track record, and the page of its system has its command and its control',
  (_name, finding) => {
    expect(page).toContain(row(finding));
    const ownPage = readFileSync(join(import.meta.dirname, String(finding.options['system']), 'README.md'), 'utf8');
    expect(ownPage).toContain(`${command(finding, false)}\n${command(finding, true)}`);
    expect(ownPage).toContain(finding.controlSentence);
  },
);

test.each(findings.filter((finding) => findingFile(finding) !== null))(
  'the test file of $name has its system, settings and workload',
  async (finding) => {
    const [file] = await openTestFiles([findingFile(finding) ?? ''], {});
    const { system: name, set = [], environment } = finding.options;
    const system = { name, set: Object.fromEntries([set].flat().map((setting) => setting.split('='))) };
    expect(file?.plan(1).plan).toMatchObject({ environment, workload: finding.workload, system });
  },
);

test('every finding has a unique name and a bundled system', () => {
  expect(new Set(findings.map(({ name }) => name)).size).toBe(findings.length);
  const systems = findings.map(({ options }) => String(options['system']));
  expect(systems.filter((system) => !Object.hasOwn(knownSystems, system))).toEqual([]);
});
