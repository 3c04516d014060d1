import { dirname, resolve } from 'node:path';
import { importDefault } from '#foundation';
import { upgradeModule } from '#upgrade';
import type { SystemDefinition } from './definition.ts';
import { checkedDefinition } from './schema/checked-definition.ts';

/**
 * The definition that a TypeScript or JavaScript module exports.
 * @throws UsageError that names the file, and the line if it is known
 */
export async function moduleDefinition(path: string): Promise<SystemDefinition> {
  const { exported } = await importDefault(path, 'definition');
  return checkedDefinition(upgradeModule(exported), path, dirname(resolve(path)));
}
