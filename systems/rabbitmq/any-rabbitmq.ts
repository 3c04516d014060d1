import type { BundledClient } from '#definitions';
import { createQueue, queueSession, withChannel } from './queue-client.ts';

const exchange = 'ballotproof';

/** RabbitMQ in a Compose file. It needs no management plugin, and so it cannot tell the leader. */
export const anyRabbitmq: BundledClient = {
  usualPort: 5672,
  dataFolders: (settings) => [...settings.values('rabbitmq-mnesia-(?:base|dir)'), '/var/lib/rabbitmq'],
  logins: (settings) => [
    {
      user: settings.value('(?:rabbitmq-)?default-user', 'rabbitmq-username'),
      password: settings.value('(?:rabbitmq-)?default-pass', 'rabbitmq-password'),
      database: settings.value('(?:rabbitmq-)?default-vhost', 'rabbitmq-vhost'),
    },
    {},
  ],
  promises: ({ servers }) => ({
    faults: ['power'],
    // A node that was cut off or paused may not join again without an operator.
    recovers: servers.length === 1,
    untested: ['classic queues, because only a quorum queue promises to keep confirmed messages'],
  }),
  ready: (at) => withChannel(at, async () => true),
  areJoined: async (all) => {
    for (const first of all.slice(0, 1))
      await withChannel(first, (channel) => channel.assertExchange(exchange, 'direct'));
    const checks = all.map((at) => withChannel(at, (channel) => channel.checkExchange(exchange)));
    return (await Promise.allSettled(checks)).every(({ status }) => status === 'fulfilled');
  },
  prepare: (at) => createQueue(at, 'quorum'),
  // Clients declare their queue, as applications do. So a cluster that has lost it shows the loss of its messages.
  workloads: { queue: (at) => createQueue(at, 'quorum').then(() => queueSession(at)) },
};
