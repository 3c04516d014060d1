import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { fileTextOrNull } from '#foundation';
import type { StackService } from './stack-service.ts';

const secretName = /pass|pwd|secret|token|key|auth|sig|credential/i;
/** A shorter value occurs in a path by chance. */
const secretLengthMin = 4;

/** The values of the variables with the name of a secret: those of the services, and those that Compose may have filled into the file. */
export function secretValues(services: readonly StackService[], folder: string): readonly string[] {
  const sources = [
    process.env,
    parseEnv(fileTextOrNull(join(folder, '.env')) ?? ''),
    ...services.map((one) => one.variables),
  ];
  return sources
    .flatMap((variables) => Object.entries(variables))
    .flatMap(([name, value = '']) => (secretName.test(name) && value.length >= secretLengthMin ? value : []));
}

/** As much of the path of a request as may be written into a definition. It has no secret, and nothing that would be taken for a placeholder. */
export function writtenPath(path: string, secrets: readonly string[]): string {
  const isPlain = (text: string): boolean =>
    /^[\w/.~%?=&,:+@-]+$/.test(text) &&
    !secretName.test(text.replace(/^[^?]*/, '')) &&
    !secrets.some((secret) => text.includes(secret) || text.includes(encodeURIComponent(secret)));
  return [path, path.replace(/\?.*/, '')].find(isPlain) ?? '/';
}
