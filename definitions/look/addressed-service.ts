import { UsageError } from '#foundation';
import type { Address } from '#interfaces';
import type { DeclaredService } from './declared-service.ts';

type Listing = Pick<DeclaredService, 'service' | 'mappings' | 'listed'>;

/** The service to which a pasted line goes, and the port inside its container. Pure. @throws UsageError */
export function addressedService<One extends Listing>(
  { host, port }: Address,
  all: readonly One[],
): One & Readonly<{ port: number }> {
  const named = all.find(({ service }) => service === host);
  if (named !== undefined) return { ...named, port };
  const published = all.flatMap((one) =>
    one.mappings.map((mapping) => {
      const [outside = 0, inside = 0] = mapping.split(':').map(Number);
      return { one, outside, inside };
    }),
  );
  const found = published.find(({ outside }) => outside === port);
  if (found !== undefined) return { ...found.one, port: found.inside };
  const [only, ...others] = all.filter(({ listed }) => listed.includes(port));
  if (only !== undefined && others.every(({ service }) => service === only.service)) return { ...only, port };
  const choices = [...published.map(({ one, outside }) => `localhost:${outside} (${one.service})`), 'SERVICE:PORT'];
  throw new UsageError(`no service publishes port ${port}; write ${choices.join(' or ')}.`);
}
