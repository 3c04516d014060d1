import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { definedSystem, type SystemDefinition } from '#definitions';
import { shellQuoted, UsageError } from '#foundation';
import { testFolder } from '#foundation/testing';
import { equalNodes } from '#nemesis';
import { ProcessEnvironment } from './process-environment.ts';

/** Answers a request after it has sent a datagram to each address, as it also does all the time. */
const program = `const [port, addresses] = process.argv.slice(2), socket = require('node:dgram').createSocket('udp4');
const send = () => Promise.all(addresses.split(',').map((one) => new Promise((sent) => socket.send('x', Number(one.split(':')[1]), '127.0.0.1', sent))));
setInterval(send, 20);
require('node:http').createServer((_, response) => send().then(() => response.end('ok'))).listen(Number(port), '127.0.0.1');`;

test.each([true, false])(
  'nodes that send each other only UDP are refused; their first operation works: %s',
  async (works) => {
    const directory = testFolder('lost-datagrams-');
    writeFileSync(join(directory, 'node.cjs'), program);
    const command = [process.execPath, join(directory, 'node.cjs')].map(shellQuoted).join(' ');
    const ask: SystemDefinition['ready'] = async (at) => (await fetch(`http://${at.address}:${at.port}`)).text();
    const definition: SystemDefinition = {
      ports: { peer: 7000 },
      process: ({ port, advertised }) => `exec ${command} ${port} ${Object.values(advertised?.['peer'] ?? {}).join()}`,
      ready: ask,
      prepare: async (at, settings) => {
        for (let count = 0; count < 3; count += 1) await ask(at, settings);
        if (!works) throw new UsageError('no quorum');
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
      await using _cluster = await new ProcessEnvironment().start(system, place, new AbortController().signal);
    };
    await expect(start()).rejects.toThrow(/send each other UDP at \{port:peer\}.*--environment sim/);
  },
);
