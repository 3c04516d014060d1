import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { definedSystem, type SystemDefinition } from '#definitions';
import { shellQuoted, UsageError } from '#foundation';
import { testFolder } from '#foundation/testing';
import { equalNodes } from '#nemesis';
import { ProcessEnvironment } from './process-environment.ts';

/** Answers a request after it has sent a datagram to each address. Only `/ready` sends none. */
const program = `const [port, addresses] = process.argv.slice(2), socket = require('node:dgram').createSocket('udp4');
const send = () => Promise.all(addresses.split(',').map((one) => new Promise((sent) => socket.send('x', Number(one.split(':')[1]), '127.0.0.1', sent))));
require('node:http').createServer(({ url }, response) => (url === '/ready' ? Promise.resolve() : send()).then(() => response.end('ok'))).listen(Number(port), '127.0.0.1');`;

test.each(['a first operation that works', 'a first operation that fails', 'the workload'])(
  'nodes that send each other only UDP are refused, if they begin with that in %s',
  async (moment) => {
    const directory = testFolder('lost-datagrams-');
    writeFileSync(join(directory, 'node.cjs'), program);
    const command = [process.execPath, join(directory, 'node.cjs')].map(shellQuoted).join(' ');
    const ask = async (host: string, port: unknown, path = ''): Promise<string> =>
      (await fetch(`http://${host}:${String(port)}/${path}`)).text();
    const definition: SystemDefinition = {
      ports: { peer: 7000 },
      process: ({ port, advertised }) => `exec ${command} ${port} ${Object.values(advertised?.['peer'] ?? {}).join()}`,
      ready: (at) => ask(at.address, at.port, 'ready'),
      prepare: async (at) => {
        for (let count = 0; count < 3 && moment !== 'the workload'; count += 1) await ask(at.address, at.port);
        if (moment.endsWith('fails')) throw new UsageError('no quorum');
      },
      workloads: {},
    };
    const nodes = equalNodes(['n1', 'n2']);
    const system = definedSystem({
      name: 'udp',
      definition,
      settings: {},
      ...nodes,
      workload: 'register',
      image: null,
    });
    const place = { runId: 'udp', directory, seed: 1 };
    const start = async (): Promise<void> => {
      const { signal } = new AbortController();
      await using cluster = await new ProcessEnvironment().start(system, place, signal);
      if (moment !== 'the workload') return;
      const { host = '', port } = cluster.addressOf?.('n1').client ?? {};
      for (let count = 0; count < 3; count += 1) await ask(host, port);
      await cluster.collect(signal);
    };
    await expect(start()).rejects.toThrow(/send each other UDP at \{port:peer\}.*--environment sim/);
  },
);
