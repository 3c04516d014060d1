import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { kernelArchitecture } from '#foundation';
import { testFolder } from '#foundation/testing';
import { architectures } from '../images/testing/archives.ts';
import { sdkLibraryToMount } from './sdk-library-mount.ts';

const { local, other } = architectures;

test.each([
  [`linux/${local}`, other, true],
  [`linux/${kernelArchitecture(process.arch)}`, other, true],
  [`linux/${other}`, local, false],
  ['linux', local, true],
  [undefined, other, false],
])('the platform %s on an engine for %s gets the library: %s', async (platform, Arch, isMounted) => {
  const folder = testFolder('ballotproof-sdk-');
  const docker = { version: async () => ({ Arch }) } as Docker;
  expect((await sdkLibraryToMount(docker, { folder, inside: '/a', platform })) !== null).toBe(isMounted);
});
