import { Operator } from './operator.ts';
import { PlainCluster } from './plain-cluster.ts';
import type { Rollout, StoreName } from './rollout-stores.ts';

export type Outcome = 'kept' | 'lost' | 'stalled';

/** It begins with a cluster that serves with today's quorums. With a log, n1 leads. */
type Witness = (operator: Operator, path: Rollout['path']) => Promise<void>;

/** Follows the advised steps on plain processes, with the faults that show the flaw `name`. `folder` has the built programs. */
export async function playWitness(name: StoreName, rollout: Rollout, folder: string): Promise<Outcome> {
  await using cluster = new PlainCluster(rollout, folder);
  const operator = new Operator(cluster, rollout.definition);
  await operator.start(rollout.path[0]);
  await operator.awaitService(cluster.nodes);
  await witnesses[name](operator, rollout.path);
  operator.cutOff();
  for (const node of cluster.nodes) {
    if (!(await operator.serves(node)) || (await operator.read(node)) === null) continue;
    return operator.hasSeenLoss ? 'lost' : 'kept';
  }
  return 'stalled';
}

/** The kind of the messages that ask for a vote in registers.c. */
const accept = 3;

const witnesses: Readonly<Record<StoreName, Witness>> = {
  async 'sizes-on-disk'(operator, [, ...steps]) {
    for (const quorums of steps) await operator.step(quorums);
    operator.cluster.network = (_from, to, kind) => kind !== accept || to <= 2;
    await operator.write(1);
    operator.cutOff(1, 2);
    await operator.read(5);
  },

  async 'sizes-at-next-election'(operator, [, ...steps]) {
    for (const quorums of steps) await operator.step(quorums);
    operator.cutOff(1, 2);
    await operator.write(1);
    await operator.elect([3, 4, 5]);
    await operator.read(3);
  },

  async 'no-log'(operator, [, ...steps]) {
    operator.cutOff(3);
    await operator.write(1);
    operator.cutOff();
    for (const quorums of steps) await operator.step(quorums);
    operator.cutOff(1, 2);
    await operator.read(5);
  },

  async 'no-way-back'(operator, [today, ...steps]) {
    await operator.write(1);
    for (const quorums of steps) await operator.step(quorums);
    // A restarted node that does not serve would end the runbook. This goes on, to see whether the rest cures it.
    for (const node of operator.cluster.nodes) {
      await operator.cluster.start(node, today);
      await operator.serves(node);
    }
  },

  async 'skips-unchanged-values'(operator, [, ...steps]) {
    operator.cutOff(3);
    await operator.write(1);
    for (const quorums of steps) {
      operator.cutOff();
      await operator.roll(quorums);
      operator.cutOff(4, 5); // as if the old nodes answered first
      await operator.finish(quorums);
    }
    operator.cutOff(1, 2);
    await operator.read(5);
  },

  async 'counts-removed-members'(operator, [, first = '', second = '']) {
    await operator.step(first);
    await operator.roll(second);
    operator.cutOff(1, 4);
    await operator.write(1);
    await operator.finish(second, 2);
  },

  async 'writes-to-replaced-file'(operator, [, quorums = '']) {
    await operator.step(quorums);
    await operator.write(1);
    for (const node of operator.cluster.nodes) await operator.cluster.stop(node);
    await operator.start(quorums);
  },

  async 'newer-setting-wins'(operator, [, quorums = '']) {
    operator.cutOff(1);
    await operator.elect([2, 3, 4, 5]);
    await operator.write(2);
    await operator.cluster.start(1, quorums);
    await operator.cluster.stop(2);
    operator.cutOff();
    await operator.elect([1, 3, 4, 5]);
    await operator.cluster.start(2, quorums);
    await operator.awaitService([1, 2]);
    await operator.roll(quorums, 3);
    await operator.finish(quorums);
  },
};
