import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { secretMarks, secretVariables, withSecretVariables } from './secrets.ts';
import { literalText, replacedInShell } from './shell-words.ts';

const awkward = `it's "a"  $HOME * \\ \`id\``;

/** Each prints `<`, the text in place of `@@`, and `>`. */
const scripts = [
  `printf '<%s>' @@`,
  `printf %s '<@@>'`,
  `printf %s "<@@>"`,
  `printf %s "<$(printf %s '@@')>"`,
  `# don't\nprintf '<%s>' @@`,
  `: "it's" \\'; printf '<%s>' @@`,
  'cat <<EOF\n<@@>\nEOF',
  `cat <<'EOF' >/dev/null\nit's\nEOF\nprintf '<%s>' @@`,
];

function printed(script: string, env: NodeJS.ProcessEnv = {}): string {
  return execFileSync('/bin/sh', ['-c', script], { encoding: 'utf8', env: { ...process.env, ...env } }).trim();
}

test.each(scripts)('a text arrives unchanged in %j', (script) => {
  expect(printed(replacedInShell(script, '@@', (quoting) => literalText(awkward, quoting)))).toBe(`<${awkward}>`);
});

test.each(scripts)('a secret arrives unchanged and in base64 in %j, which does not contain it', (script) => {
  const secrets = { TOKEN: awkward };
  const marks = secretMarks(secrets);
  for (const [name, expected] of [
    ['TOKEN', awkward],
    ['TOKEN|base64', Buffer.from(awkward).toString('base64')],
  ] as const) {
    const command = withSecretVariables(script.split('@@').join(marks[name]), secrets);
    expect(command).not.toContain(expected);
    expect(printed(command, secretVariables(secrets))).toBe(`<${expected}>`);
  }
});

test('a secret is refused where the shell expands nothing', () => {
  const secrets = { TOKEN: 'x' };
  const script = `cat <<'EOF'\n${secretMarks(secrets)['TOKEN']}\nEOF`;
  expect(() => withSecretVariables(script, secrets)).toThrow('here-document with a quoted delimiter');
});
