import { readFileSync } from 'node:fs';
import { describe } from 'vitest';
import { DockerEnvironment } from './docker/docker-environment.ts';
import { engineOrThrow } from './docker/engine.ts';
import { ensureNodeImage } from './docker/node-image.ts';
import { contractServer, nodeContract } from './testing/node-contract.ts';

const command = ['node', '/server.mjs', '8080', '/tmp/starts'];

// The acceptance case `compose-features` has the services of a Compose file.
describe('in Docker', { tags: ['docker'] }, async () => {
  nodeContract('containers', new DockerEnvironment(), async () => {
    const image = await ensureNodeImage(await engineOrThrow());
    const files = JSON.stringify({ '/server.mjs': readFileSync(contractServer, 'utf8') });
    return {
      yaml: { image, nodes: 2, port: 8080, files: { '/server.mjs': { from: contractServer } }, command },
      module: `image: '${image}', nodes: 2, files: () => (${files}), command: () => 'exec ${command.join(' ')}'`,
    };
  });
});
