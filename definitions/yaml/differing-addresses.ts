import { warnOnce } from '#foundation';
import type { YamlSource } from './node-fields.ts';
import { portsIn, portsOfNodes, type UsedPort } from './used-ports.ts';

type Run = Readonly<{ runsImage: boolean; isVirtual: boolean }>;

const inSimulator = 'run the nodes with "process" and --environment sim';

/**
 * Warns if a node and the client program have the same placeholder, and this run gives them different addresses. It does not refuse the
 * run, because most servers do not care under which address a client reaches them.
 */
export function warnOfDifferingAddresses(source: YamlSource, { runsImage, isVirtual }: Run): void {
  const { keys, file } = source;
  if (keys.client === undefined || (isVirtual && !runsImage)) return;
  const roles = Object.entries(keys.roles ?? {});
  const ofNodes = portsOfNodes(source, roles.find(([, { clients }]) => clients === true)?.[0]);
  for (const { name, isOwn, form } of portsIn(keys.client, keys)) {
    const nodeHas = (wanted: UsedPort['form']): boolean =>
      ofNodes.some((used) => used.name === name && used.isOwn === isOwn && used.form === wanted);
    const suffix = name === '' ? '' : `:${name}`;
    const [listened, advertised] = [`{address}:{port${suffix}}`, `{address:${name || 'NAME'}}`];
    const warn = (text: string, why: string, remedy: string): void =>
      warnOnce(
        file.at('client').place,
        `${text} differs between a node and its client, because ${why}. If they need the same address, ${remedy}.`,
      );
    const proxies = 'real processes are reached through proxies';
    const remedy = `write ${advertised} for both${name === '' ? ', with a port in "ports"' : ''}, or use --environment sim`;
    if (form === 'advertised' && nodeHas(form) && (runsImage || name === '')) {
      const text = name === '' ? 'the list of nodes' : isOwn ? advertised : `{peers${suffix}}`;
      if (!runsImage) return warn(text, proxies, remedy.replace('{address:', '{nodes:'));
      const why = 'a container gets host names, and a client gets IP addresses';
      return warn(text, why, `write ${listened} for both, or ${inSimulator}`);
    }
    if (!runsImage && form !== 'advertised' && nodeHas('with host') && (name === '' || !nodeHas('advertised')))
      return warn(listened, proxies, remedy);
  }
}
