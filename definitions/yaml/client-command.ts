import { orElse } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { ClusterNode } from '#interfaces';
import type { Settings } from '../definition.ts';
import { secretMarks, secretsAmong, withSecretVariables } from '../nodes/secrets.ts';
import { literalText, replacedInShell } from '../nodes/shell-words.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { clientPort } from './client-port.ts';
import { namesIn, withQuotedQuorums, type YamlSource } from './node-fields.ts';
import { clientPlaceValues, portPlaceholders } from './port-placeholders.ts';
import { filled } from './template.ts';
import { advertisedNames } from './used-ports.ts';

/** Fills a command for a node. `word` is the value of its own placeholder. */
export type ClientCommand = (at: ClusterNode, s: Settings, word?: string) => string;

const mark = '\0';

/** A shell command that reaches the nodes as a client does. `own`: the name of one more placeholder. @throws UsageError */
export function clientCommand(source: YamlSource, place: YamlValue, template: string, own?: string): ClientCommand {
  const { keys } = source;
  const shared = advertisedNames(source);
  const places = ['node', 'index', 'number', 'address', 'port', 'nodes', 'peers', ...portPlaceholders(keys)];
  checkPlaceholders(place, template, [...places, ...(own === undefined ? [] : [own]), ...namesIn(keys)]);
  if (template.trim() === '') throw place.error('the command is empty; write one, or remove this key.');
  const secretsOf = secretsAmong(keys.secrets ?? []);
  const portOf = (node: ClusterNode): number => clientPort(keys.port ?? null, node);
  return (at, s, word = '') => {
    const secrets = secretsOf(s);
    const script = filled(template, {
      index: String(at.index),
      number: String(at.index + 1),
      // A path may contain any character, so a mark stands for it until the quotes around it are known.
      ...(own !== undefined && { [own]: /^[\w./-]+$/.test(word) ? word : mark }),
      ...s,
      ...secretMarks(secrets),
      node: at.name,
      // A role may have no port.
      ...clientPlaceValues(
        at,
        (node) => (node.role === undefined ? portOf(node) : orElse(() => portOf(node), 0)),
        shared,
      ),
    });
    const whole = replacedInShell(script, mark, (quoting) => literalText(word, quoting));
    return withSecretVariables(withQuotedQuorums(whole, keys, s), secrets);
  };
}
