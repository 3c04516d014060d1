import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadYamlDefinition } from './load-yaml-definition.ts';

const root = join(import.meta.dirname, '../..');
const pages = ['your-own-system', 'your-own-faults', 'compose'].map((name) =>
  readFileSync(join(root, `docs/${name}.md`), 'utf8'),
);
const blocks = Array.from(pages.join('\n').matchAll(/^```yaml\n([^]*?)^```$/gm), ([, text = '']) => text);
const folder = mkdtempSync(join(tmpdir(), 'ballotproof-page-'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each(['my-kv.yaml', 'my-kv-client.yaml', 'client.py'])('the page shows %s exactly as shipped', (name) => {
  const language = name.endsWith('.py') ? 'python' : 'yaml';
  expect(pages[0]).toContain(`\`\`\`${language}\n${readFileSync(join(root, 'examples/systems', name), 'utf8')}\`\`\``);
});

// tls-fields.test.ts has certificates, and loads definitions with them.
test.each(blocks.filter((text) => !text.startsWith('tls:')))('each documented definition loads: %#', (text) => {
  mkdirSync(join(folder, 'my-kv'), { recursive: true });
  writeFileSync(join(folder, 'my-kv/Dockerfile'), '');
  const path = join(folder, 'my-kv.yaml');
  const nodes = /^(?:port|compose|containers):/m.test(text) ? '' : 'image: my-kv\nport: 8080\n';
  const clients = /^(?:register|client):/m.test(text) ? '' : 'register:\n  read: GET /\n  write: PUT /\n';
  writeFileSync(path, `${nodes}${text}${clients}`);
  expect(loadYamlDefinition(path).workloads).toHaveProperty('register');
});
