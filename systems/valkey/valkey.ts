import { defineSystem, type SystemDefinition } from '#definitions';
import { withSentinels } from '../redis/redis.ts';

const shared = withSentinels('valkey');

/** The fork of Redis, with the same sentinels and clients. Debian 12 does not have it. https://valkey.io */
export const valkey: SystemDefinition = defineSystem({
  ...shared,
  versions: { conda: ['valkey-server'], debian: ['valkey-server'] },
  settings: { ...shared.settings, version: '9.1.0' },
});
