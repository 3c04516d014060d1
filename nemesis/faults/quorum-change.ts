import type { ChangeProcedure, QuorumsFault } from '#interfaces';
import { nodeNames, quorumObjection } from '#quorums';
import { FaultPlanError } from '../fault-plan-error.ts';
import { drawQuorumsFault, quorumChangeDeck } from '../quorum/quorum-change.ts';
import type { FaultType } from './fault-type.ts';

/** Switches the running cluster to other quorums. Stored files call its kind `quorums`. */
export const quorumChange: FaultType<QuorumsFault> = {
  word: 'quorum-change',
  meaning: {
    '': 'The running cluster gets other quorums.',
    calm: 'The same by a rolling restart without partitions, which begins with the leader.',
  },
  variants: [],
  namedVariants: ['calm'],
  needs: ['quorum-change'],
  hits: 'cluster',
  traits: { skipsReadBack: true },
  risk: () => 'memory', // the nodes of a definition restart
  objection: ({ text, target }) =>
    target === null ? null : `the quorums change on all nodes; leave out "@${text.split('@')[1]}"`,
  deck: ({ text, variants }, { changeable, changeTarget, kinds, nodes, hasLeader }, rng) => {
    if (changeTarget === null && changeable !== null && quorumObjection(changeable) !== null) {
      throw new FaultPlanError(`"${text}": the quorums of the run are unsafe, so they cannot be changed back.`);
    }
    const changes =
      changeable === null
        ? null
        : quorumChangeDeck(changeable, kinds, rng, changeTarget === null ? undefined : [changeTarget.to]);
    if (changes === null) return null;
    const { procedure, way } = changeTarget ?? {};
    const restarts = procedure !== undefined && way?.method !== 'log';
    const isCalm = variants?.includes('calm') === true;
    if (isCalm && (!restarts || (procedure.member ?? procedure.stated) !== undefined))
      throw new FaultPlanError(`"${text}": only a rolling restart can be calm; leave out ":calm".`);
    const how = {
      ...(isCalm && { variant: 'calm' as const, during: null }),
      ...(restarts && { isRolling: true, procedure, ...(!hasLeader && { isLeaderless: true }) }),
      ...(way !== undefined && { way: { ...way, hasLeader } }),
    };
    // The short fault may be part of any step, so it hits only nodes that are in all settings.
    const staying = nodes.filter((node) => way?.stations.every((one) => one.nodes.includes(node)) !== false);
    const later = way === undefined ? procedure?.nodes : staying;
    return {
      deal: () => ({
        draw: (random) => ({
          on: 'nodes',
          target: null,
          fault: { ...drawQuorumsFault(changes.deal(), nodes, random, later), ...how },
        }),
      }),
    };
  },
  onLeader: (plan) => plan,
  describe: ({ text, from, during, isRolling = false, procedure }, textOf) => ({
    text: `quorums ${text}`,
    targets: [
      procedure?.member ?? procedureText(procedure) ?? (isRolling ? 'all nodes, one by one' : 'all nodes'),
      ...(during === null ? [] : [`${isRolling ? 'halfway' : 'initially'} with ${textOf(during)}`]),
    ].join(', '),
    lanes: [{ nodes: nodeNames(from), words: `quorums ${text}` }],
    lines: [], // the diagram shows the change itself
  }),
  effect: () => ({}), // a safe setting needs no more than all nodes
};

/** Null: the definition states no procedure. */
function procedureText({ stated }: Partial<ChangeProcedure> = {}): string | null {
  return stated === undefined ? null : `${stated.moved.join(', ') || 'all nodes'}, by ${stated.name}`;
}
