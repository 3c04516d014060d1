/** Whether the user permits a privileged container. */
import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileTextOrNull, makeFolder, oneOf } from '#foundation';

/** `--privileged` sets it, so that the commands which this one starts have the permission too. */
export const consentVariable = 'BALLOTPROOF_PRIVILEGED';

/** It has the answer that the user gave on a terminal. */
export function consentFile(): string {
  return join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'ballotproof', 'privileged');
}

/** The answer of the variable, or else of the file; null: the user has not answered. @throws UsageError */
export function consent(): boolean | null {
  const given = process.env[consentVariable];
  if (given) return ['yes', '1'].includes(oneOf(consentVariable, given, ['yes', 'no', '1', '0']));
  const stored = fileTextOrNull(consentFile())?.trim();
  return stored === 'yes' || stored === 'no' ? stored === 'yes' : null;
}

export function rememberConsent(isGiven: boolean): void {
  makeFolder(dirname(consentFile()));
  writeFileSync(consentFile(), isGiven ? 'yes\n' : 'no\n');
}
