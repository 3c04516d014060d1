import { declaredSecrets } from '#foundation';
import type { System } from '#interfaces';

/** The variables that a pod needs for a system: its declared secrets, and those for which stored settings and definitions have stand-ins. */
export function secretVariables({ secrets }: Pick<System, 'secrets'>): Readonly<Record<string, string>> {
  const ofStandIns = Object.entries(process.env).flatMap(([name, value = '']) =>
    /^BALLOTPROOF_(?:SECRET|SET)_/.test(name) ? [[name, value]] : [],
  );
  return { ...Object.fromEntries(ofStandIns), ...declaredSecrets(secrets) };
}
