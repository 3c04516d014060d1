import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

/** The tests of all that depends on the engine: networks, faults, the life of containers, builds and Compose. They need no other machine. */
const files = [
  'cli/doctor.docker',
  'harness/cluster/node.docker',
  'harness/cluster/docker/closed-network.docker',
  'harness/cluster/docker/docker-faults.docker',
  'harness/cluster/docker/system-image.docker',
].map((name) => `${name}.long.test.ts`);

/** These need buildx and a new Compose. */
const filesOfBuildKit = ['harness/cluster/docker/builds/isolated-build.docker.long.test.ts'];

test.for(['20.10', '26', 'containerd'])(
  'the engine "%s" works',
  { tags: ['root', 'docker'] },
  async (engine, { shell }) => {
    const own = engine === 'containerd' ? [...files, ...filesOfBuildKit] : files;
    const vitest = ['node_modules/.bin/vitest', 'run', '--config', 'vitest.long.config.ts', ...own];
    const command = [process.execPath, 'dev/scripts/with-docker.ts', engine, ...vitest];
    const env = { BALLOTPROOF_TEST_COUNTS: undefined }; // so that these tests print their own counts
    const { status, stdout, stderr } = await shell.run(command, { cwd: projectDirectory, env });
    expect(status, `${stdout}\n${stderr}`).toBe(0);
    expect(stdout).toMatch(/^[1-9]\d* passed, 0 failed$/m);
  },
);
