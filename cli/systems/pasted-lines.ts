import { basename, dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { stringify } from 'yaml';
import {
  addressedService,
  addressOf,
  credentials,
  curlLine,
  foundSecrets,
  keepSecrets,
  type PastedRequest,
  secretsFolder,
  usable,
  withFields,
} from '#definitions';
import { fileTextOrNull, orElse, shellQuoted, UsageError } from '#foundation';
import { type ComposeFile, listedMappings, listedPorts } from '#harness/cluster';

/** The values of `--write` and `--read`. */
export type GivenLines = Readonly<{ write?: string | undefined; read?: string | undefined }>;

/** `service` and `port`: where the write goes. `lines`: keys of the definition. `notes`: sentences for the user. */
export type PastedLines = Readonly<{
  service: string;
  port: number;
  lines: readonly string[];
  notes: readonly string[];
  keepSecrets(): void;
}>;

/** `path`: that of the new definition. `secrets`: those of the Compose project. */
type Project = Readonly<{ file: ComposeFile; path: string; secrets: readonly string[] }>;

/** A shorter secret of the project may be part of a request by chance. */
const secretLengthMin = 8;

/** The key `marks` for the pasted lines, with variables in place of their credentials. Null: there are none. @throws UsageError */
export function pastedLines({ write, read }: GivenLines, { file, path, secrets }: Project): PastedLines | null {
  if (write === undefined && read !== undefined)
    throw new UsageError('--read needs --write; add the curl line of a write.');
  if (write === undefined) return null;
  const folder = dirname(path);
  const known = secrets.filter(({ length }) => length >= secretLengthMin);
  const ofFile = parseEnv(orElse(() => fileTextOrNull(join(folder, '.env')), null) ?? '');
  const variables = (name: string, otherwise: string | undefined): string => {
    const value = process.env[name] || ofFile[name] || otherwise;
    if (value === undefined)
      throw new UsageError(`$${name} is not set; run "export ${name}=..." first, or write its value.`);
    known.push(
      ...Object.values(foundSecrets({ variables: [[name, value]] })).flatMap((one) =>
        one.kind === 'public' ? [] : one.value,
      ),
    );
    return value;
  };
  const kept = new Map<string, string>();
  const variableOf = ({ name, text }: Readonly<{ name: string; text: string }>): string => {
    const first = `marks_${basename(path, '.yaml')}_${name || 'secret'}`.replaceAll(/[\W_]+/g, '_').toUpperCase();
    let variable = first;
    for (let count = 2; (kept.get(variable) ?? text) !== text; count++) variable = `${first}_${count}`;
    kept.set(variable, text);
    return `\0${variable}\0`;
  };
  const take = (kind: 'read' | 'write', line: string): Readonly<{ service: string; port: number; line: string }> => {
    try {
      const request = usable(curlLine(line, { variables, folder }), kind, Object.keys(file.services));
      return {
        ...serviceOf(request, file),
        line: lineOf(withFields(request, credentials(request, known), variableOf)),
      };
    } catch (error) {
      throw error instanceof UsageError ? new UsageError(`--${kind}: ${error.message}`) : error;
    }
  };
  const { service, port, line } = take('write', write);
  const marks = { write: line, ...(read !== undefined && { read: take('read', read).line }) };
  const where = `${secretsFolder}/, which Git ignores`;
  const isBuilt = Object.values(file.services).some(({ build }) => build !== undefined);
  const names = [...kept.keys()].join(', ');
  return {
    service,
    port,
    lines: [
      ...(kept.size === 0
        ? []
        : [`# Their values come from the environment, or else from ${where}.`, `secrets: [${names}]`]),
      '# Each write gets a unique mark, which has to come back after the faults. {mark} chooses its place.',
      stringify({ marks }, { lineWidth: 0, defaultStringType: 'BLOCK_LITERAL', defaultKeyType: 'PLAIN' }).trimEnd(),
    ],
    notes: [
      `Your write goes to port ${port} of ${service}, each time with a new mark that has to come back.`,
      ...(kept.size === 0 ? [] : [`Its credentials are in ${where}. On other machines, set ${names}.`]),
      ...(kept.size > 0 && isBuilt ? [`Add ${secretsFolder} to your .dockerignore, so that no image gets them.`] : []),
    ],
    keepSecrets: () => keepSecrets(folder, kept),
  };
}

function serviceOf(request: PastedRequest, { services }: ComposeFile): Readonly<{ service: string; port: number }> {
  const all = Object.entries(services).map(([service, own]) => ({
    service,
    mappings: listedMappings(own),
    listed: listedPorts(own),
  }));
  return addressedService(addressOf(request), all);
}

/** The line still works in a shell. The names of its variables stand between NUL characters, which no argument can contain. */
function lineOf({ method, origin, target, headers, login, body }: PastedRequest): string {
  const word = (text: string): string =>
    text
      .split('\0')
      .map((part, at) => (at % 2 === 1 ? `"\${${part}}"` : part && shellQuoted(part)))
      .join('') || "''";
  return [
    `curl -X ${method} ${word(origin + target)}`,
    ...(login === null ? [] : [`-u ${word(login)}`]),
    ...Object.entries(headers).map(([name, value]) => `-H ${word(`${name}: ${value}`)}`),
    ...(body === null ? [] : [`--data-raw ${word(body)}`]),
  ].join(' \\\n  ');
}
