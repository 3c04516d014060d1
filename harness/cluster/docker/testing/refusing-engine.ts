import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { testFolder } from '#foundation/testing';

/**
 * Puts a proxy before the real engine for the rest of a test, which answers with status 500 if `refuses` says so about the first line of a
 * request. Like other proxies, it passes on the head and the body of a request apart.
 */
export async function refusingEngine(refuses: (request: string) => boolean): Promise<void> {
  const body = JSON.stringify({ message: 'not today' });
  const refusal = `HTTP/1.1 500 No\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\nConnection: close\r\n\r\n${body}`;
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const engine = connect({ path: '/var/run/docker.sock', allowHalfOpen: true });
    for (const socket of [client, engine]) sockets.add(socket.on('error', () => client.destroy()));
    engine.pipe(client);
    client.on('end', () => engine.end());
    client.on('data', (chunk: Buffer) => {
      const [request] = /^[A-Z]+ \/\S*(?= HTTP)/.exec(chunk.toString('latin1', 0, 2000)) ?? [];
      if (request !== undefined && refuses(request)) return void client.end(refusal);
      if (request?.includes('/attach?') !== true) return void engine.write(chunk);
      const bodyAt = chunk.indexOf('\r\n\r\n') + 4;
      client.pause();
      engine.write(chunk.subarray(0, bodyAt));
      setTimeout(() => void engine.write(chunk.subarray(bodyAt), () => client.resume()), 50);
    });
  });
  const path = join(testFolder('engine-'), 'socket');
  await once(server.listen(path), 'listening');
  vi.stubEnv('DOCKER_HOST', `unix://${path}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close();
    for (const socket of sockets) socket.destroy();
  });
}
