import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { decodedText, parseJsonText, UsageError } from '#foundation';
import {
  assertMeaningfulSystem,
  looksLikeSetting,
  looksLikeZooCfg,
  parseQuorumSystem,
  parseRoundFamilies,
  parseSetting,
  parseZooCfg,
  type QuorumModel,
  QuorumSettingError,
  type QuorumSystem,
  type ZooCfg,
} from '#quorums';

/**
 * Reads the value of `--quorums`: sizes (`5/3/3/4`, `N=5 L=3 R=3 F=4`), the path of a JSON file or a `zoo.cfg`, `ZOO_SERVERS=…`, or inline JSON that begins with a brace. @throws UsageError for an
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

/** The `zoo.cfg` that such a value names; null if it is anything else. @throws UsageError */
export function zooCfgNamed(named: string | undefined): ZooCfg | null {
  if (named !== undefined && isZooServers(named)) return explained('ZOO_SERVERS', () => zooCfgIn(named, '.'));
  if (named === undefined || !(isFile(named) || isPipe(named))) return null;
  return explained(named, () => zooCfgIn(fileText(named, named), named));
}

/** The model of ZooKeeper if one of these values names a `zoo.cfg`, and else an empty one. @throws UsageError */
export function impliedModel(...named: readonly (string | undefined)[]): QuorumModel {
  return named.some((one) => zooCfgNamed(one) !== null) ? { rounds: 'elected', settable: 'weights' } : {};
}

function isSetting(text: string): boolean {
  return looksLikeSetting(text) && !isFile(text);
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

function isZooServers(argument: string): boolean {
  return argument.startsWith('ZOO_SERVERS=');
}

function isPerRound(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'system' in value && value.system === 'per-round';
}

function read<Quorums>(fileOrJson: string, name: string, parse: (value: unknown) => Quorums): Quorums | QuorumSystem {
  const text = isJson(fileOrJson) || isZooServers(fileOrJson) ? fileOrJson : fileText(fileOrJson, name);
  return explained(name, () => {
    const zooCfg = zooCfgIn(text, fileOrJson);
    if (zooCfg !== null) return zooCfg.system;
    if (isJson(text) || fileOrJson.endsWith('.json')) return parse(parseJsonText(text));
    throw new QuorumSettingError(
      'it is neither a quorum file in JSON, nor a zoo.cfg with lines such as server.1=HOST:2888:3888',
    );
  });
}

function zooCfgIn(text: string, path: string): ZooCfg | null {
  return !isJson(text) && looksLikeZooCfg(text)
    ? parseZooCfg(text, (named) => dynamicText(named, dirname(path)))
    : null;
}

/** The files are often copies from a server, so the dynamic one may also lie beside the `zoo.cfg`. */
function dynamicText(named: string, folder: string): string {
  const near = [named, basename(named)].map((path) => resolve(folder, path)).filter(isFile);
  const [text, other = text] = (near.length > 0 ? near : [named].filter(isFile)).map((path) => fileText(path, path));
  if (text === undefined) throw new QuorumSettingError('there is no such file; copy it beside the zoo.cfg');
  if (other !== text)
    throw new QuorumSettingError(`it differs from ${near[1]}; name one of them in place of the zoo.cfg`);
  return text;
}

function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

function isPipe(path: string): boolean {
  return existsSync(path) && statSync(path).isFIFO();
}

function explained<Value>(name: string, parse: () => Value): Value {
  try {
    return parse();
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new UsageError(`${name}: ${error.message}.`);
    if (error instanceof RangeError) throw new UsageError(`${name}: the JSON is nested too deeply.`);
    if (error instanceof SyntaxError) throw new UsageError(`${name}: the JSON is wrong: ${oneLine(error.message)}.`);
    throw error;
  }
}

/** A pipe can be read only once, but a command asks for its quorums, its model and its words. */
const pipedTexts = new Map<string, string>();

function fileText(path: string, name: string): string {
  try {
    const text = pipedTexts.get(path) ?? decodedText(readFileSync(path), name);
    if (isPipe(path)) pipedTexts.set(path, text);
    return text;
  } catch (error) {
    if (error instanceof UsageError || !(error instanceof Error && 'code' in error)) throw error;
    const why = error.code === 'ENOENT' ? 'there is no such file' : error.message;
    throw new UsageError(`${name}: ${why}. It takes a JSON file such as those in examples/, or a zoo.cfg.`);
  }
}

/** The parser's message may quote line breaks of the file. */
function oneLine(message: string): string {
  return message.replaceAll(/\s+/g, ' ');
}
