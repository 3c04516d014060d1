import type { SteeringSupport } from '#interfaces';
import type { BadLinks, Link } from '#nemesis';
import type { SteeredConnection } from './steered-link.ts';

/** The bad links of a cluster and the system's message format, which link faults need. */
export type LinkQuality = Readonly<{ links: BadLinks; support: SteeringSupport }>;

/**
 * Returns the handler for the data of a new connection over `link`. Each message is passed on as the link permits. Hellos and pings always
 * pass, so that the connection stays.
 */
export function readerOfBadLink(
  link: Link,
  { links, support }: LinkQuality,
  connection: SteeredConnection,
): (chunk: Buffer) => void {
  const stream = support.newStream();
  return (chunk) => {
    const parts = stream.push(chunk);
    if (parts === null) return connection.reset();
    for (const part of parts) {
      if (part.kind === 'frame') {
        connection.handOn(part.bytes);
        continue;
      }
      const bytes = support.encode(part.message);
      const delays = links.delaysOf(link, () => bytes.length, performance.now()) ?? [0];
      for (const delayMs of delays) {
        if (delayMs === 0) connection.send(bytes);
        else setTimeout(() => (connection.isLive ? connection.send(bytes) : undefined), delayMs).unref();
      }
    }
  };
}
