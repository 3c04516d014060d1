import { invariant } from '#foundation';
import type { ProcedureStep } from '#quorums';
import type { ProcedureCommands } from './procedure-runbook.ts';

/** As in https://etcd.io/docs/v3.5/op-guide/runtime-configuration/. */
export function etcdCommands(steps: readonly ProcedureStep[]): ProcedureCommands {
  const adds = steps.some(({ kind }) => kind === 'learn');
  return {
    of: commandsOf,
    notes: adds ? ['etcd refuses a new member while another one is down, so repair or remove that one first.'] : [],
    variables: [
      ['ETCDCTL_ENDPOINTS', 'the client URLs of the members that stay'],
      [/(?:PEER|CLIENT)_URL_\w+/, 'the URLs of these members for peers and for clients'],
      [/START/, 'your script that starts the member $1 without data, with the variables in the file $2'],
    ],
  };
}

/** A member is found by its URL, because a new one has no name until it has started. */
function commandsOf(step: ProcedureStep): readonly string[] {
  invariant(step.kind !== 'reconfigure', 'etcd changes one member at a time');
  const { node, kind } = step;
  const [peers, clients] = ['PEER', 'CLIENT'].map((whose) => `\${${whose}_URL_${node.replaceAll('-', '_')}:?}`);
  const change = `etcdctl member ${kind} "$(etcdctl member list | grep -F ", ${peers}," | cut -d, -f1)"`;
  if (kind === 'promote') return [change];
  // It may have been the leader.
  if (kind === 'remove') return [change, 'sleep 5 && etcdctl endpoint health'];
  return [
    `etcdctl member add ${node} --learner --peer-urls="${peers}" | grep ^ETCD_ >${node}.env && "$START" ${node} ${node}.env`,
    // It answers when it has applied the entry that announces its start. etcd counts it as healthy after five more seconds.
    `ETCDCTL_ENDPOINTS="${clients}" etcdctl endpoint status --command-timeout=10m && sleep 5`,
  ];
}
