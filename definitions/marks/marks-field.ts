import { foundSecrets, hiddenSecrets, UsageError } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { marksDefinition, marksName } from '#workloads';
import type { SystemDefinition } from '../definition.ts';
import { excerpt, readSecrets } from '../nodes/secrets.ts';
import type { YamlSource } from '../yaml/node-fields.ts';
import { tlsFields } from '../yaml/tls-fields.ts';
import { credentials } from './credentials.ts';
import { addressOf, curlLine, type PastedRequest, pathOf } from './curl-line.ts';
import { Ledger } from './ledger.ts';
import { LineSender } from './line-sender.ts';
import { MarksClient } from './marks-client.ts';
import { proveMarks } from './prove-marks.ts';
import { usable } from './usable.ts';

/** `definition` with the workload of the key `marks`, and its client. @throws UsageError */
export function withMarks(definition: SystemDefinition, source: YamlSource): SystemDefinition {
  const { keys, file, folder, routes } = source;
  if (keys.marks === undefined) return definition;
  const declared = readSecrets(file.at('marks').place, keys);
  const variables = (name: string): string => {
    if (Object.hasOwn(declared, name)) return declared[name] ?? '';
    throw new UsageError(`$${name} is not listed in "secrets"; add it there, or write its value.`);
  };
  const located = (error: unknown, ...path: readonly string[]): unknown =>
    error instanceof UsageError ? file.at('marks', ...path).error(hiddenSecrets(error.message, declared)) : error;
  const parse = (kind: 'read' | 'write', line: string): PastedRequest => {
    try {
      const names = Object.entries(keys.roles ?? {}).flatMap(([name, { services = [] }]) => [name, ...services]);
      return usable(curlLine(line, { variables, folder }), kind, [...names, ...(keys.services ?? [])]);
    } catch (error) {
      throw located(error, kind);
    }
  };
  if (keys.deduplicates === true)
    throw file.at('deduplicates').error('"deduplicates" does not work with "marks"; remove one of them.');
  const write = parse('write', keys.marks.write);
  const read = keys.marks.read === undefined ? null : parse('read', keys.marks.read);
  const logins = [write, read ?? write]
    .flatMap((request) => credentials(request))
    .flatMap(({ text }) => [text, ...partsOfLogin(text)].map((value) => ['MARKS_SECRET', value] as const));
  const secrets = { ...foundSecrets({ variables: logins, taken: declared }), ...declared };
  const quote = (text: string): string => excerpt(text, secrets);
  const tls = keys.tls === undefined ? null : tlsFields(keys.tls, file.at('tls'), folder);
  const connect = (at: ClusterNode, signal = at.removed): LineSender =>
    new LineSender({
      home: () => ({ ...at, address: routes?.nodes.named(at.name)?.address ?? at.address }),
      origin: write.origin,
      port: keys.port ?? null,
      tls,
      signal,
    });
  const request = hiddenSecrets(`${write.method} ${pathOf(write.target)}`, secrets);
  let client: MarksClient | null = null;
  const prove = async (at: ClusterNode, signal?: AbortSignal): Promise<void> => {
    const sender = connect(at, signal);
    const close = (): void => sender.close();
    signal?.addEventListener('abort', close);
    try {
      const proof = await proveMarks({ write, read }, sender, quote);
      client = new MarksClient(new Ledger(proof, { write, quote, times: keys, nowMs: sender.nowMs() }));
    } catch (error) {
      signal?.throwIfAborted();
      throw located(error);
    } finally {
      signal?.removeEventListener('abort', close);
      close();
    }
  };
  const { faults = [], without = [] } = definition.hunt ?? {};
  const namesPower = [...faults, ...without].some((name) => name.startsWith('power')) || without.includes('kill');
  return {
    ...definition,
    pasted: { request, address: addressOf(write), logins, prove, addsPower: !namesPower },
    load: { rate: '10', ...definition.load },
    hunt: { ...definition.hunt, faults: namesPower ? faults : [...faults, 'power'] },
    customWorkloads: { ...definition.customWorkloads, [marksName]: marksDefinition(request) },
    workloads: {
      [marksName]: (at) => {
        if (client === null) throw new Error('no mark has been read back yet');
        return client.session(at.name, () => connect(at));
      },
      ...definition.workloads,
    },
  };
}

/** A server may log one cookie, or the password of a header in base64. */
function partsOfLogin(text: string): readonly string[] {
  const cookies = Array.from(text.matchAll(/=([^;=]{8,})/g), ([, value = '']) => value);
  const [, password] = /^[ -9;-~]*:([ -~]+)$/.exec(Buffer.from(text, 'base64').toString()) ?? [];
  return password === undefined ? cookies : [password];
}
