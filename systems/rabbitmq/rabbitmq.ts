import { defineSystem, type SystemDefinition } from '#definitions';
import { mirrorQueues, queueLeader, seesWholeCluster } from './management.ts';
import { createQueue, queueSession } from './queue-client.ts';

/** A node considers another dead after this much silence. The default is a minute. */
const silenceMaxSeconds = 5;

/** https://www.rabbitmq.com */
export const rabbitmq: SystemDefinition = defineSystem({
  packages: ['rabbitmq-server'],
  versions: { conda: ['rabbitmq-server'], debian: ['rabbitmq-server'] },
  nodes: 3,
  settings: { queue: 'quorum' },
  choices: { queue: ['quorum', 'classic'] },
  files: ({ all }, { queue }) => ({
    '/etc/rabbitmq/enabled_plugins': '[rabbitmq_management].\n',
    // The vendor's image turns off the statistics from which the management API answers.
    '/etc/rabbitmq/conf.d/99-statistics.conf': 'management_agent.disable_metrics_collector = false\n',
    '/etc/rabbitmq/rabbitmq.conf': [
      'loopback_users.guest = false',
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
    RABBITMQ_CONFIG_FILE: '/etc/rabbitmq/rabbitmq.conf',
    RABBITMQ_ENABLED_PLUGINS_FILE: '/etc/rabbitmq/enabled_plugins',
    RABBITMQ_MNESIA_BASE: '/var/lib/rabbitmq/mnesia',
    HOME: '/var/lib/rabbitmq',
  }),
  // Where the folder exists, the program on the PATH is only a wrapper, which drops the environment and the output.
  command: () => 'mkdir -p $HOME; PATH=/usr/lib/rabbitmq/bin:$PATH; exec rabbitmq-server',
  data: ['/var/lib/rabbitmq'],
  startSeconds: 120,
  ready: ({ address, all }) => seesWholeCluster(address, all.length),
  prepare: async (at, { queue = '' }) => {
    if (queue === 'classic') await mirrorQueues(at.address);
    await createQueue(at, queue);
  },
  leader: async ({ address, name }) => (await queueLeader(address)) === `rabbit@${name}`,
  // Keeps many messages in the queue, so that a fault has some to lose.
  load: { concurrency: '4n', rate: '500' },
  workloads: { queue: queueSession },
});
