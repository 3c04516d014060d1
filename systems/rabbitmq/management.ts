const port = 15_672;
const timeoutMs = 3_000;
const headers = { authorization: `Basic ${Buffer.from('guest:guest').toString('base64')}` };

export const queueName = 'queue';

type NodeReport = Readonly<{ running?: boolean }>;
type QueueReport = Readonly<{ leader?: string; node?: string }>;

/**
 * Whether the node sees this number of running nodes. The partitions that nodes report do not count: RabbitMQ may give up healing them,
 * although its queues work again.
 */
export async function seesWholeCluster(address: string, count: number): Promise<boolean> {
  const nodes = (await ask(address, 'nodes')) as readonly NodeReport[];
  return nodes.length === count && nodes.every(({ running }) => running === true);
}

/** The name of the server that orders the messages, such as `rabbit@n1`. */
export async function queueLeader(address: string): Promise<string | null> {
  const { leader, node } = (await ask(address, `queues/%2F/${queueName}`)) as QueueReport;
  return leader ?? node ?? null;
}

/** Mirrors all classic queues on all nodes. A mirror may take over even if it lacks messages. */
export async function mirrorQueues(address: string): Promise<void> {
  const definition = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic', 'ha-promote-on-shutdown': 'always' };
  const policy = { pattern: '.*', 'apply-to': 'queues', definition };
  await ask(address, 'policies/%2F/mirrors', { method: 'PUT', body: JSON.stringify(policy) });
}

async function ask(address: string, path: string, request: RequestInit = {}): Promise<unknown> {
  const signal = AbortSignal.timeout(timeoutMs);
  const answer = await fetch(`http://${address}:${port}/api/${path}`, { ...request, headers, signal });
  const text = await answer.text();
  if (!answer.ok) throw new Error(`RabbitMQ answers ${path} with status ${answer.status}: ${text}`);
  return text === '' ? null : JSON.parse(text);
}
