import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { testFolder } from '#foundation/testing';

/** Puts a shell script on the PATH as `docker` for this test, and returns its folder. The script knows that folder as `$here`. */
export function standInDocker(script: string): string {
  const folder = testFolder('stand-in-docker-');
  writeFileSync(join(folder, 'docker'), `#!/bin/sh\nhere='${folder}'\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH'] ?? ''}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  return folder;
}
