import { quorumsArgument } from '#definitions';
import { shellQuoted } from '#foundation';
import {
  nodeNames,
  type Procedure,
  type ProcedureStep,
  procedureSteps,
  type QuorumSystem,
  zooKeeperSetting,
} from '#quorums';
import { etcdCommands } from './etcd-commands.ts';
import { checkVariable, ownCheck, ownStopCheck } from './own-checks.ts';
import { reconfigCommands } from './reconfig-commands.ts';
import { type Instruction, type Runbook, type StepWords, shortText } from './runbook.ts';

/** The commands of one system. `of`: those of a step that begins with the quorums `before`. */
export type ProcedureCommands = Pick<Runbook, 'notes' | 'variables'> &
  Readonly<{ of: (step: ProcedureStep, before: QuorumSystem) => readonly string[] }>;

/** The steps that the test of the change performs, as an operator makes them. */
export function procedureRunbook(
  procedure: Procedure,
  { today, candidate }: Readonly<Record<'today' | 'candidate', QuorumSystem>>,
  words: StepWords,
): Runbook {
  const isSame = quorumsArgument(today) === quorumsArgument(candidate);
  const steps = isSame ? [] : procedureSteps(procedure, today, candidate);
  const isZooKeeper =
    procedure === 'reconfig' &&
    words.kind === 'zoo.cfg' &&
    [today, candidate].every((end) => zooKeeperSetting(end) !== null);
  const own = words.kind === 'etcdctl' ? etcdCommands(steps) : ownScripts(procedure, candidate);
  const { of, notes, variables } = isZooKeeper ? reconfigCommands(words, today, candidate) : own;
  const instruction = (parts: readonly ProcedureStep[], before: QuorumSystem): Instruction => ({
    action: parts.map(actionOf).join(', and then '),
    commands: parts.flatMap((part) => of(part, before)),
  });
  const removesObservers = steps.filter(({ kind }) => kind === 'reconfigure').length > 1;
  return {
    notes: removesObservers ? [...notes, observersNote] : notes,
    variables,
    steps: steps.map((step, place) => {
      const before = steps[place - 1]?.after ?? today;
      const back = instruction(undoing(step, before), step.after);
      const action = step.kind === 'remove' ? `add ${step.node} as a new member` : back.action;
      return {
        ...instruction([step], before),
        system: step.after,
        waitFor: waits[step.kind],
        back: { ...back, action },
        ...(step.kind === 'promote' && { sharesWayBack: true }),
      };
    }),
  };
}

const observersNote =
  'Observers cannot confirm a request, so the first one removes those that get a vote. Keep them running.';

function actionOf(step: ProcedureStep): string {
  if (step.kind === 'reconfigure') return `change to ${shortText(step.after)} at once`;
  const { node } = step;
  return {
    learn: `add ${node} as a learner, start it, and wait until it has caught up`,
    promote: `promote ${node}`,
    remove: `remove ${node}`,
    start: `start ${node} without a vote, and wait until it serves`,
    stop: `stop ${node}`,
  }[step.kind];
}

const waits: Readonly<Record<ProcedureStep['kind'], string>> = {
  learn:
    'The learner has to catch up with the leader. Give it no clients yet. If the step fails after the learner was added, go back before you repeat it.',
  promote:
    'The cluster has to confirm it. If it refuses because the learner is still behind, wait and repeat the step.',
  remove: 'The cluster has to confirm it. Never start the member again with its old data.',
  start: 'The node has to serve clients. If it ends before it is a member, repeat this step.',
  reconfigure:
    'The cluster has to confirm it. If it finds no quorum of the new members, or the connection is lost, wait and repeat the step.',
  stop: 'A write has to succeed before the node stops, because only that shows that the new quorums have taken over.',
};

/** A learner that has its vote stays a voter, and a member that has left comes back only as a new one. */
function undoing(step: ProcedureStep, before: QuorumSystem): readonly ProcedureStep[] {
  if (step.kind === 'reconfigure')
    return procedureSteps('reconfig', step.after, before).filter(({ kind }) => kind === 'reconfigure');
  const same = { node: step.node, after: before };
  if (step.kind === 'remove')
    return [
      { kind: 'learn', ...same, after: step.after },
      { kind: 'promote', ...same },
    ];
  if (step.kind === 'start' || step.kind === 'stop')
    return [{ kind: step.kind === 'stop' ? 'start' : 'stop', ...same }];
  return [{ kind: 'remove', isReplaced: false, ...same }];
}

const scripts = { learn: 'LEARN', promote: 'PROMOTE', remove: 'REMOVE', start: 'START', stop: 'STOP' } as const;

/** A definition says how its test nodes are asked, but not how the operator reaches the real ones. */
function ownScripts(procedure: Procedure, candidate: QuorumSystem): ProcedureCommands {
  const takesMembers = procedure === 'learners';
  return {
    of: (step) => {
      const nodes = nodeNames(step.after);
      const setting = shellQuoted(takesMembers ? nodes.join() : quorumsArgument(step.after));
      // A member that is about to leave may be dead.
      const kept = nodes.filter((node) => nodeNames(candidate).includes(node));
      const check = ownCheck(kept.length === 0 ? nodes : kept, setting);
      if (step.kind === 'reconfigure') return [`"$RECONFIGURE" ${setting}`, check];
      const { kind, node } = step;
      const act = `"$${scripts[kind]}" ${node}`;
      if (kind === 'learn' || kind === 'start') return [`${act} && ${ownCheck([node], setting)}`];
      if (kind === 'promote') return [act, check];
      // A node that still votes must not stop.
      if (kind === 'stop') return [check, `${act} && ${ownStopCheck(node)}`];
      return [`${act} && ${ownStopCheck(node)}`, check];
    },
    notes: [],
    variables: [
      [/LEARN/, 'your script that adds $1 as a learner, starts it without data, and ends when it has caught up'],
      [/PROMOTE/, 'your script that gives the learner $1 its vote'],
      [/REMOVE/, 'your script that removes the member $1 from the cluster, and stops it'],
      [/START/, 'your script that starts the node $1 without data and without a vote, and ends when it serves'],
      [/RECONFIGURE/, 'your script that asks the cluster for the quorums $1'],
      [/STOP/, 'your script that stops the node $1 for good, after a write has succeeded'],
      checkVariable(takesMembers ? 'voters' : 'quorums', true),
    ],
  };
}
