import { expect, test } from 'vitest';
import { sentenceOf } from '#checker/testing';
import { bundledWorkload } from '#workloads';
import { findings } from './findings.ts';

type Shape = Readonly<{ anomaly: string; history: string; consistency?: string }>;

const staleRead: Shape = {
  anomaly: 'Stale read',
  history: '2 ok write 1; 2 ok write 10; 1 ok read 1; 1 final read 10',
};
const lostElement: Shape = {
  anomaly: 'Lost write',
  history: '1 ok add 1; 1 ok add 2; 1 final read [1]; 2 final read [1]',
};
const lostUpdate: Shape = {
  anomaly: 'Lost update',
  history:
    '1 ok txn [["r","x",[]],["append","x",1]] & 2 ok txn [["r","x",[]],["append","x",2]]; 1 final txn [["r","x",[1,2]]]',
};
const finalRead = '1 final txn [["r","x",[1]],["r","y",[1]]]';

/** A small history with the anomaly of each finding. */
const writeSkew: Shape = {
  anomaly: 'Write skew',
  consistency: 'serializable',
  history: `1 ok txn [["r","x",[]],["append","y",1]] & 2 ok txn [["r","y",[]],["append","x",1]]; ${finalRead}`,
};

const shapes: Readonly<Record<string, Shape>> = {
  'etcd-lost-write': staleRead,
  'etcd-stale-reads': staleRead,
  'etcd-watch': {
    anomaly: 'Watch went back in time',
    history: '1 ok publish 1 10; 1 ok publish 2 20; 2 ok watch [[1,10],[2,20],[1,10]] {"after":0}',
  },
  'etcd-early-progress': {
    anomaly: 'Progress ahead of events',
    history: '1 ok publish 1 10; 2 ok watch {"progress":1} {"after":0}',
  },
  'etcd-missed-delete': {
    anomaly: 'Missed event',
    history: '1 ok publish 1 10; 1 ok publish 2 20; 2 ok watch [[2,20]] {"after":0}',
  },
  'etcd-locks': { anomaly: 'Two lock holders', history: '1 ok acquire null; 2 ok acquire null; 1 ok release null' },
  'mariadb-lost-updates': { ...lostUpdate, consistency: 'repeatable-read' },
  'patroni-failover': lostElement,
  'redis-failover': lostElement,
  'redis-wait': lostElement,
  'redis-restart': { ...lostElement, history: '1 ok add 1; 1 ok add 2; 3 info add 3; 1 ok add 4; 1 final read [4]' },
  'zookeeper-stale-reads': staleRead,
  'postgres-serializable': writeSkew,
  'postgres-write-skew': writeSkew,
  'postgres-long-fork': {
    anomaly: 'Long fork',
    consistency: 'snapshot-isolation',
    history: `1 ok txn [["append","x",1]] & 2 ok txn [["append","y",1]] & 3 ok txn [["r","x",[1]],["r","y",[]]] & 4 ok txn [["r","x",[]],["r","y",[1]]]; ${finalRead}`,
  },
  'galera-lost-updates': { ...lostUpdate, consistency: 'strong-snapshot-isolation' },
  'galera-crash': lostElement,
  'mongodb-aborted-commits': {
    anomaly: 'Read of a failed write',
    consistency: 'snapshot-isolation',
    history: '1 fail txn [["append","x",1]]; 1 final txn [["r","x",[1]]]',
  },
  'mongodb-default-write-concern': lostElement,
  'nats-power': { ...lostElement, history: '1 ok add 1; 1 final read []' },
  'rabbitmq-partition': {
    anomaly: 'Lost write',
    history: '1 ok enqueue 1; 1 ok enqueue 2; 2 ok dequeue 1; 2 final drain []',
  },
  'nats-diverged-log': lostElement,
};

/** In these findings, and in the new bugs, a node exits, logs a runtime error or is stuck. The history is correct. */
const exits = new Set(['zookeeper-power', 'zookeeper-sync-thread', 'etcd-defragment-panic']);
/** These workloads have their own checks, whose tests name the anomalies. */
const withoutModel = new Set(['ranges', 'leases']);

test.each(
  findings.filter(({ name, kind, workload }) => kind !== 'new bug' && !exits.has(name) && !withoutModel.has(workload)),
)('the first sentence of $name names its anomaly', ({ name, workload, symptoms }) => {
  const check = bundledWorkload(workload)?.check;
  const shape = shapes[name];
  if (typeof check !== 'object' || shape === undefined) throw new Error(`${name} needs a model and a history`);
  const { anomaly, history, consistency = check.consistency } = shape;
  const sentence = sentenceOf(history, { ...check, consistency });
  expect(sentence, 'it has a symptom of the finding').toMatch(new RegExp(symptoms.join('|')));
  expect(sentence).toMatch(new RegExp(`^${anomaly}( on n\\d)?: `));
});
