import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { JetStream } from './jet-stream.ts';
import { NatsClient } from './nats-client.ts';

/** A consumer: its node, its number of messages, and how many of them it delivers before the connection ends (default: all). */
type Consumer = Readonly<{ node: string; count: number; delivered?: number; distinct?: number }>;

/** A stream that `leader` leads. The server creates these consumers in turn. Their messages count from 0, and start over at `distinct`. The message 1 has a header. */
async function streamWith(
  consumers: readonly Consumer[],
  leader: string | null = 'n1',
): Promise<Readonly<{ stream: JetStream; asked: string[] }>> {
  const asked: string[] = [];
  const server = createServer((socket) => {
    const send = (subject: string, text: string): boolean =>
      socket.write(`MSG ${subject} 1 ${text.length}\r\n${text}\r\n`);
    const deliver = (text: string): boolean => {
      const head = `NATS/1.0\r\nNats-Msg-Id: ${text}\r\n\r\n`;
      const sizes = `${head.length} ${head.length + text.length}`;
      return text === '1' ? socket.write(`HMSG set 1 ${sizes}\r\n${head}${text}\r\n`) : send('set', text);
    };
    let consumer: Consumer | undefined;
    const lines = createInterface({ input: socket }).on('error', () => undefined);
    lines.on('line', (line) => {
      const [verb, subject = '', reply = ''] = line.split(' ');
      if (verb === 'PING') socket.write('PONG\r\n');
      if (verb === 'PUB') {
        if (subject.includes('CONSUMER')) consumer = consumers[asked.length - 1] ?? consumer;
        asked.push(subject);
        send(
          reply,
          JSON.stringify({ cluster: { leader: consumer?.node ?? leader ?? undefined }, num_pending: consumer?.count }),
        );
      }
      if (verb === 'SUB' && subject.startsWith('_DELIVER')) {
        for (let at = 0; at < (consumer?.delivered ?? consumer?.count ?? 0); at++)
          deliver(String(at % (consumer?.distinct ?? Infinity)));
        socket.end();
      }
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = await NatsClient.connect('127.0.0.1', (server.address() as AddressInfo).port);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  return { stream: new JetStream(client), asked };
}

test('a long stream is read with two requests', async () => {
  const { stream, asked } = await streamWith([{ node: 'n1', count: 5000 }]);
  expect(await stream.texts()).toEqual(Array.from({ length: 5000 }, (_, at) => String(at)));
  expect(asked).toHaveLength(2);
});

test.each([
  [true, ['0', '1', '0']],
  [false, ['0', '1']],
])('a message that is stored twice counts only if it has an id: %s', async (hasIds, elements) => {
  const { stream } = await streamWith([{ node: 'n1', count: 3, distinct: 2 }]);
  expect(await stream.elements(hasIds)).toEqual(elements);
});

test('an empty stream has no messages', async () => {
  expect(await (await streamWith([{ node: 'n1', count: 0 }])).stream.texts()).toEqual([]);
});

test('a consumer on a follower, which may lag, is not read', async () => {
  const { stream } = await streamWith([
    { node: 'n2', count: 1 },
    { node: 'n1', count: 2 },
  ]);
  expect(await stream.texts()).toEqual(['0', '1']);
  await expect((await streamWith([{ node: 'n2', count: 1 }])).stream.texts()).rejects.toThrow('leads the stream');
});

test('a stream without a leader gets no consumer', async () => {
  const { stream, asked } = await streamWith([{ node: 'n1', count: 1 }], null);
  await expect(stream.texts()).rejects.toThrow('no leader');
  expect(asked).toHaveLength(1);
});

test('a delivery that ends early is an error, and no shorter stream', async () => {
  const { stream } = await streamWith([{ node: 'n1', count: 3, delivered: 2 }]);
  await expect(stream.texts()).rejects.toThrow('closed the connection');
});
