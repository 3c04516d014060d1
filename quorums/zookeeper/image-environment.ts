import { oneLine } from '#foundation';
import { QuorumSettingError } from '../cardinality.ts';
import { javaProperties, type Property } from './java-properties.ts';

/** A variable of the official image, as a shell, an environment file or a Compose file sets it. */
const variable =
  /^[ \t]*(?:export\s+|-\s+)?["']?(ZOO_(?:SERVERS|CFG_EXTRA|STANDALONE_ENABLED))[ \t]*[=:]((?:\\\r?\n|.)*)/gm;

/**
 * The properties of a `zoo.cfg`, or of the one that the official image writes from `ZOO_SERVERS` and its other variables.
 * @throws QuorumSettingError if the variables do not give one such file
 */
export function zooProperties(text: string): ReadonlyMap<string, Property> {
  const variables = [...text.matchAll(variable)].map(({ 1: key = '', 2: value = '', index }) => ({
    key,
    value: value.replaceAll(/\\\r?\n|\s#.*|["']/g, '').trim(),
    line: text.slice(0, index).split('\n').length,
  }));
  if (!hasZooServers(text)) return javaProperties(text);
  const stray = [...javaProperties(text.replaceAll(variable, '')).keys()].find((key) =>
    /^(?:server|group|weight)\.\d/.test(key),
  );
  if (stray !== undefined)
    throw new QuorumSettingError(
      `${oneLine(stray, 40)} is not in the line of ZOO_SERVERS; write each variable on one line`,
    );
  const properties = new Map<string, Property>();
  for (const { key, value, line } of variables) {
    const refuse = (problem: string): never => {
      throw new QuorumSettingError(`line ${line}, ${key}: ${problem}`);
    };
    if (variables.some((other) => other.key === key && other.value !== value))
      refuse('it has another value further down; copy the variables of one server to a file');
    for (const word of key === 'ZOO_STANDALONE_ENABLED' ? [`standaloneEnabled=${value}`] : value.split(/\s+/)) {
      if (!(key === 'ZOO_SERVERS' ? /^[\w.]+=/ : /^[\w.]+=|^$/).test(word))
        refuse(`"${oneLine(word, 50)}" is no line of a zoo.cfg; write words such as server.1=HOST:2888:3888;2181`);
      for (const [name, property] of javaProperties(word)) properties.set(name, { ...property, line });
    }
  }
  return properties;
}

/** Whether a text sets the servers of the official image. */
export function hasZooServers(text: string): boolean {
  return [...text.matchAll(variable)].some(([, key]) => key === 'ZOO_SERVERS');
}
