import { basename, dirname, join } from 'node:path';
import { parseEnv } from 'node:util';
import { stringify } from 'yaml';
import {
  addressedService,
  addressOf,
  credentials,
  curlLine,
  keepSecrets,
  lineText,
  type PastedRequest,
  randomValues,
  secretsFolder,
  shownValues,
  usable,
  withFields,
} from '#definitions';
import { fileTextOrNull, foundSecrets, oneLine, orElse, UsageError, visibleText } from '#foundation';
import { type ComposeFile, listedMappings, listedPorts } from '#harness/cluster';
import type { GivenLines } from './given-lines.ts';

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
/** These keep the lists of values and variables within a few lines of the screen. */
const listedMax = 20;
const listedLengthMax = 32;

/** The key `marks` for the pasted lines, with variables in place of their credentials and random values. Null: there are none. @throws UsageError */
export function pastedLines({ write, read }: GivenLines, { file, path, secrets }: Project): PastedLines | null {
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
  const [byText, counts] = [new Map<string, string>(), new Map<string, number>()];
  const variableOf = ({ name, text }: Readonly<{ name: string; text: string }>): string => {
    const first = `marks_${basename(path, '.yaml')}_${name.slice(0, 60) || 'secret'}`
      .replaceAll(/[\W_]+/g, '_')
      .toUpperCase();
    let variable = byText.get(text) ?? first;
    while ((kept.get(variable) ?? text) !== text) {
      counts.set(first, (counts.get(first) ?? 1) + 1);
      variable = `${first}_${counts.get(first)}`;
    }
    kept.set(variable, text);
    byText.set(text, variable);
    return `\0${variable}\0`;
  };
  const shown: PastedRequest[] = [];
  const take = (kind: 'read' | 'write', line: string): Readonly<{ service: string; port: number; line: string }> => {
    try {
      const request = usable(curlLine(line, { variables, folder }), kind, Object.keys(file.services));
      const hidden = withFields(request, credentials(request, known, randomValues(request)), variableOf);
      shown.push(hidden);
      return { ...serviceOf(request, file), line: lineText(request, hidden) };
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
      ...(kept.size === 0
        ? []
        : [`Its credentials are in ${where}. On other machines, set ${shortList([...kept.keys()])}.`]),
      ...stayingNote(shown, basename(path)),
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

/** Names the values that have no variable, the longest first. */
function stayingNote(requests: readonly PastedRequest[], file: string): readonly string[] {
  const values = requests
    .flatMap(shownValues)
    .map(({ name, text }) => ({ name, text: text.replaceAll(/(?:^(?:bearer|basic|token) )?\0\w+\0/gi, '') }))
    .filter(({ text }) => text !== '')
    .toSorted((one, other) => other.text.length - one.text.length)
    .map(({ name, text }) => oneLine(visibleText(`${name && `${name}=`}${text}`.slice(0, 200)), listedLengthMax));
  const all = [...new Set(values)];
  if (all.length === 0) return [];
  return [`These values stay in ${file}, so check that none is secret: ${shortList(all)}.`];
}

function shortList(items: readonly string[]): string {
  return (
    items.slice(0, listedMax).join(', ') + (items.length > listedMax ? ` and ${items.length - listedMax} more` : '')
  );
}
