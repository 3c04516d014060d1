import { readFileSync } from 'node:fs';

const script = /(?:\.(?:py|[cm]?[jt]s|sh|rb|pl|lua|php|sql)|\/package\.json)$/;

/** `name`: that of the original, if `path` is a copy. */
export function isScript(path: string, name: string = path): boolean {
  return script.test(name) || readFileSync(path, 'latin1').startsWith('#!');
}
