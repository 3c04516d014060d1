import type { QuorumModel } from '#quorums';
import type { SystemDefinition } from '../definition.ts';

/** What a definition states about its quorums. Empty: nothing. */
export function quorumModelOf({ quorumModel = {} }: SystemDefinition): QuorumModel {
  return quorumModel;
}

/**
 * Whether `--quorums` can give the nodes other quorums. Software that always needs a majority does not have to declare `quorums` for
 * that, so `--nodes` still works for it.
 */
export function takesQuorums(definition: SystemDefinition): boolean {
  const { settable = 'sizes' } = quorumModelOf(definition);
  return definition.quorums !== undefined || (settable !== 'sizes' && definition.needs === 'majority');
}
