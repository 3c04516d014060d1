import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');

test('each index.ts opens with five lines or more about its folder, which name the entry point', () => {
  const faces = globSync('**/index.ts', {
    cwd: root,
    exclude: ['**/node_modules', 'dist', 'store/**', 'harness/*/testing'],
  });
  expect(faces).toContain('harness/cluster/index.ts');
  const lacking = faces.filter((path) => {
    const [comment = ''] = /^\/\*\*[^]*?\*\//.exec(readFileSync(join(root, path), 'utf8')) ?? [];
    return comment.split('\n').length < 5 || !/entry point/i.test(comment);
  });
  expect(lacking).toEqual([]);
});
