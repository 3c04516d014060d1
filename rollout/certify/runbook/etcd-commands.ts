import { invariant } from '#foundation';
import { nodeNames, type ProcedureStep } from '#quorums';
import type { ProcedureCommands } from './procedure-runbook.ts';

/** As in https://etcd.io/docs/v3.5/op-guide/runtime-configuration/. */
export function etcdCommands(steps: readonly ProcedureStep[]): ProcedureCommands {
  const adds = steps.some(({ kind }) => kind === 'learn');
  return {
    of: (step) => [...commandsOf(step), ...membersCheck(step)],
    notes: adds ? ['etcd refuses a new member while another one is down, so repair or remove that one first.'] : [],
    variables: [
      ['ETCDCTL_ENDPOINTS', 'the client URLs of the members that stay. With a login, also ETCDCTL_USER=root:PASSWORD'],
      [/(?:PEER|CLIENT)_URL_\w+/, 'the URLs of these members for peers and for clients'],
      [/START/, 'your script that starts the member $1 without data, with the variables in the file $2'],
    ],
  };
}

/** A voter that cannot be reached is no failure. Without a login, any member can take the request in place of the leader. */
const findLeader = [
  '# The leader is asked, because a follower passes the request on without the login.',
  `voters=$(etcdctl member list | awk -F', ' '$6 == "false" { print $5 }' | paste -sd, -) &&`,
  `leader=$({ ETCDCTL_ENDPOINTS="$voters" etcdctl endpoint status || true; } | awk -F', ' '/, true, / && n++ == 0 { print $1 }')`,
].join('\n');

/** A member is found by its URL, because a new one has no name until it has started. */
function commandsOf(step: ProcedureStep): readonly string[] {
  invariant(step.kind !== 'reconfigure', 'etcd changes one member at a time');
  const { node, kind } = step;
  const [peers, clients] = ['PEER', 'CLIENT'].map((whose) => `"$${whose}_URL_${node.replaceAll('-', '_')}"`);
  const findId = (condition: string): string =>
    `id=$(etcdctl member list | awk -F', ' -v url=${peers} '$4 == url${condition} { print $1 }')`;
  // A repeated step finds nothing left to do. So does a step with a wrong URL, but the members are counted afterwards.
  const change = (prefix = ''): string => `{ [ -z "$id" ] || ${prefix}etcdctl member ${kind} "$id"; }`;
  if (kind === 'promote')
    return [findId(' && $6 == "true"'), findLeader, change('ETCDCTL_ENDPOINTS="${leader:-$ETCDCTL_ENDPOINTS}" ')];
  // It may have been the leader.
  if (kind === 'remove') return [findId(''), `${change()} && sleep 5`];
  return [
    `added=$(etcdctl member add ${node} --learner --peer-urls=${peers})`,
    `grep ^ETCD_ <<<"$added" >${node}.env && "$START" ${node} ${node}.env`,
    // It answers when it has applied the entry that announces its start. Newer releases answer only that they want a login.
    [
      '# A learner refuses every login, so it is asked without one.',
      `{ env -u ETCDCTL_USER -u ETCDCTL_PASSWORD ETCDCTL_ENDPOINTS=${clients} \\`,
      '  etcdctl endpoint status -w fields --command-timeout=10m 2>&1 || true; } |',
      `  awk '{ print } /"IsLearner" : true|user name is empty/ { serves = 1 } END { exit serves != 1 }'`,
    ].join('\n'),
    // etcd counts it as healthy after five more seconds.
    'sleep 5',
  ];
}

/** A member lists what it has applied. The test of its health is a read through the log, so the list is current after that. */
function membersCheck({ kind, after }: ProcedureStep): readonly string[] {
  const voters = nodeNames(after).length;
  const [counted, isWrong] =
    kind === 'learn'
      ? [' /, started,.*, true$/ { learners++ }', `learners != 1 || NR != ${voters + 1}`]
      : ['', `NR != ${voters}`];
  return [
    'etcdctl endpoint health --command-timeout=30s',
    `etcdctl member list | awk '{ print } /, false$/ { voters++ }${counted}\n  END { exit voters != ${voters} || ${isWrong} }'`,
  ];
}
