import type { LinkObservation } from '#interfaces';
import { clientsSender, type Link } from '#nemesis';
import { LinkFilter } from '../docker/link-filter.ts';

/** The links between externally defined containers. A stopped container has no network, so its links cannot be dialled. */
export class ExternalLinks extends LinkFilter {
  /** Nothing passes on a link of a stopped container. Its rules are restored when it starts. */
  override async observe(links: readonly Link[]): Promise<readonly LinkObservation[]> {
    const runs = (end: string): boolean => end === clientsSender || this.holderOf(end).address !== '';
    const dialled = links.filter(({ from, to }) => runs(from) && runs(to));
    const seen = await super.observe(dialled);
    return links.map((link) => seen[dialled.indexOf(link)] ?? 'cut');
  }
}
