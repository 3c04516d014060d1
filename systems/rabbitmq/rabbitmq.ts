import { defineSystem, type SystemDefinition } from '../definition/definition.ts';
import { mirrorQueues, queueLeader, seesWholeCluster } from './management.ts';
import { createQueue, queueSession } from './queue-client.ts';

/** A node considers another dead after this much silence. The default is a minute. */
const silenceMaxSeconds = 5;

/** https://www.rabbitmq.com */
export const rabbitmq: SystemDefinition = defineSystem({
  packages: ['rabbitmq-server'],
  nodes: 3,
  settings: { queue: 'quorum' },
  choices: { queue: ['quorum', 'classic'] },
  files: ({ all }, { queue }) => ({
    '/etc/rabbitmq/enabled_plugins': '[rabbitmq_management].\n',
    '/etc/rabbitmq/rabbitmq.conf': [
      'loopback_users = none',
      'log.console = true',
      'log.file = false',
      `cluster_partition_handling = ${queue === 'quorum' ? 'pause_minority' : 'autoheal'}`,
      'cluster_formation.peer_discovery_backend = classic_config',
      ...all.map((node, index) => `cluster_formation.classic_config.nodes.${index + 1} = rabbit@${node}`),
      '',
    ].join('\n'),
  }),
  environment: (_settings, { name }) => ({
    RABBITMQ_NODENAME: `rabbit@${name}`,
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: `-setcookie ballotproof -kernel net_ticktime ${silenceMaxSeconds}`,
    HOME: '/var/lib/rabbitmq',
  }),
  command: () => 'exec /usr/lib/rabbitmq/bin/rabbitmq-server',
  data: ['/var/lib/rabbitmq'],
  startSeconds: 120,
  ready: ({ address, all }) => seesWholeCluster(address, all.length),
  prepare: async ({ address }, { queue = '' }) => {
    if (queue === 'classic') await mirrorQueues(address);
    await createQueue(address, queue);
  },
  leader: async ({ address, name }) => (await queueLeader(address)) === `rabbit@${name}`,
  // Keeps many messages in the queue, so that a fault has some to lose.
  load: { concurrency: '4n', rate: '500' },
  workloads: { queue: ({ address }) => queueSession(address) },
});
