import { hash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { foundSecrets, hiddenSecrets } from '#foundation';
import { testFolder } from '#foundation/testing';
import { projectSources } from './secrets-of-run.ts';

test('a large secret file of Compose is hidden, and one that is too large for that is refused', {
  tags: ['compose'],
}, async () => {
  const folder = testFolder('ballotproof-secret-file-');
  const compose = [join(folder, 'compose.yaml')];
  writeFileSync(
    join(folder, 'compose.yaml'),
    'services: { kv: { image: kv, secrets: [users] } }\nsecrets: { users: { file: ./users } }\n',
  );
  const lines = Array.from({ length: 20_000 }, (_, at) => hash('sha256', String(at)));
  writeFileSync(join(folder, 'users'), lines.slice(0, 15_000).join('\n'));
  const secrets = foundSecrets(await projectSources({ compose }));
  expect(hiddenSecrets(`no user ${lines[14_000]}.`, secrets)).toBe('no user [users].');

  writeFileSync(join(folder, 'users'), lines.join('\n'));
  await expect(projectSources({ compose })).rejects.toThrow(/users holds secrets and is larger than 1 MiB/);
});
