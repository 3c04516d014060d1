import { existsSync, readFileSync } from 'node:fs';
import { decodedText, parseJsonText, UsageError } from '#foundation';
import {
  assertMeaningfulSystem,
  looksLikeSetting,
  parseQuorumSystem,
  parseRoundFamilies,
  parseSetting,
  QuorumSettingError,
  type QuorumSystem,
} from '#quorums';

/**
 * Reads the value of `--quorums`: sizes (`5/3/3/4`, `N=5 L=3 R=3 F=4`), the path of a JSON file, or inline JSON that begins with a brace. @throws UsageError for an
 * unreadable file or an invalid quorum system
 */
export function readQuorumSystem(fileOrJson: string, option = '--quorums'): QuorumSystem {
  if (isSetting(fileOrJson)) return systemOfSetting(fileOrJson, `${option}: `);
  const name = isJson(fileOrJson) ? option : `${option} ${fileOrJson}`;
  return read(fileOrJson, name, (value) => {
    if (!isPerRound(value)) return parseQuorumSystem(value);
    throw new UsageError(
      `${name}: only "ballotproof quorum check" reads quorums for each round; to change the quorums during a run, use --nemesis quorum-change or "ballotproof quorum change".`,
    );
  });
}

/**
 * The same for a positional argument. A file with a quorum system per round returns an array, in the order of the rounds.
 * @throws UsageError
 */
export function readQuorums(fileOrJson: string): QuorumSystem | readonly QuorumSystem[] {
  if (isSetting(fileOrJson)) return systemOfSetting(fileOrJson, '');
  const name = isJson(fileOrJson) ? 'the quorums given' : fileOrJson;
  return read(fileOrJson, name, (value) => (isPerRound(value) ? parseRoundFamilies(value) : parseQuorumSystem(value)));
}

function isSetting(text: string): boolean {
  return looksLikeSetting(text) && !existsSync(text);
}

function systemOfSetting(text: string, prefix: string): QuorumSystem {
  try {
    const system = { kind: 'cardinality', ...parseSetting(text) } as const;
    assertMeaningfulSystem(system);
    return system;
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new UsageError(`${prefix}${error.message}.`);
    throw error;
  }
}

function isJson(fileOrJson: string): boolean {
  return fileOrJson.trimStart().startsWith('{');
}

function isPerRound(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'system' in value && value.system === 'per-round';
}

function read<Quorums>(fileOrJson: string, name: string, parse: (value: unknown) => Quorums): Quorums {
  const text = isJson(fileOrJson) ? fileOrJson : fileText(fileOrJson, name);
  try {
    return parse(parseJsonText(text));
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new UsageError(`${name}: ${error.message}.`);
    if (error instanceof RangeError) throw new UsageError(`${name}: the JSON is nested too deeply.`);
    if (error instanceof SyntaxError) throw new UsageError(`${name}: ${oneLine(error.message)}.`);
    throw error;
  }
}

function fileText(path: string, name: string): string {
  try {
    return decodedText(readFileSync(path));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    const why = error.code === 'ENOENT' ? 'there is no such file' : error.message;
    throw new UsageError(`${name}: ${why}. It takes a JSON file such as those in examples/.`);
  }
}

/** The parser's message may quote line breaks of the file. */
function oneLine(message: string): string {
  return message.replaceAll(/\s+/g, ' ');
}
