import { UsageError } from '#foundation';
import type { NodeForm } from '#harness/plan';
import type { PortId } from '#interfaces';
import { type DefinedNodes, declaredRoleOf } from '../roles/node-roles.ts';

/** `isVirtual`: the run sees every port of a local process, and not only those with a proxy. */
export type PortSetting = DefinedNodes & Readonly<{ form: NodeForm; isVirtual: boolean }>;

const portMax = 65_535;

/**
 * The port of a node that a partition means by a number, by a name of `ports`, or by `port`. The numbers of a definition also stand for
 * the ports that a local process gets in their place. @throws UsageError
 */
export function cutPort(setting: PortSetting, node: string, word: string): PortId {
  const { definition, form, isVirtual } = setting;
  const { own } = declaredRoleOf(setting, node);
  const named = Object.entries({ ...definition.ports, ...own.ports });
  const main = typeof own.port === 'number' ? own.port : null;
  const number = /^[1-9]\d*$/.test(word) && Number(word) <= portMax ? Number(word) : null;
  const [name, ofName] = named.find(([one, port]) => one === word || port === number) ?? [];
  const isMain = word === 'port' || (main !== null && number === main);
  const found =
    form === 'image' ? (ofName ?? (isMain ? main : number)) : (name ?? (isMain ? '' : isVirtual ? number : null));
  if (found !== null) return found;
  const words = [
    ...(form === 'image' || isVirtual ? [`a number from 1 to ${portMax}`] : []),
    ...(form === 'program' || main !== null ? ['"port" for its main port'] : []),
    ...named.map(([one]) => `"${one}"`),
  ];
  throw new UsageError(`a partition cannot cut the port "${word}" of ${node}; write ${words.join(', or ')}.`);
}
