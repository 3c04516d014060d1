import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe } from 'vitest';
import { slowVariants } from '../../cli/testing/slow-variants.ts';
import { DockerEnvironment } from './docker/docker-environment.ts';
import { engineOrThrow } from './docker/engine.ts';
import { ensureNodeImage } from './docker/node-image.ts';
import { contractServer, nodeContract, secretName } from './testing/node-contract.ts';

const command = ['node', '/server.mjs', '8080', '/tmp/starts'];

describe('in Docker', { tags: ['docker'] }, async () => {
  nodeContract('containers', new DockerEnvironment(), async () => {
    const image = await ensureNodeImage(await engineOrThrow());
    const files = JSON.stringify({ '/server.mjs': readFileSync(contractServer, 'utf8') });
    return {
      yaml: { image, nodes: 2, port: 8080, files: { '/server.mjs': { from: contractServer } }, command },
      module: `image: '${image}', nodes: 2, files: () => (${files}), command: () => 'exec ${command.join(' ')}'`,
    };
  });

  describe.each(slowVariants('Compose'))('with %s', { tags: ['docker', 'compose'] }, () => {
    nodeContract('services', new DockerEnvironment(), async (folder) => {
      const image = await ensureNodeImage(await engineOrThrow());
      const service = {
        image,
        entrypoint: command,
        environment: [secretName],
        volumes: ['./server.mjs:/server.mjs:ro'],
      };
      copyFileSync(contractServer, join(folder, 'server.mjs'));
      writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services: { n1: service, n2: service } }));
      return { yaml: { compose: 'compose.yaml', port: 8080 }, module: "compose: 'compose.yaml'" };
    });
  });
});
