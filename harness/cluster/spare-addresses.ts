import { UsageError } from '#foundation';
import { addressText, hostRange } from './docker/subnet.ts';

/** Hands out the addresses of subnets from the top, one after the other. So an address comes again only after all others. */
export class SpareAddresses {
  readonly #counts = new Map<string, number>();

  /** The first address of the subnet is left to its gateway. @throws UsageError if all are `taken` */
  next(subnet: string, taken: readonly string[]): string {
    const { first, last } = hostRange(subnet);
    const given = this.#counts.get(subnet) ?? 0;
    for (let count = given; count < given + last - first; count += 1) {
      const address = addressText(last - (count % (last - first)));
      if (taken.includes(address)) continue;
      this.#counts.set(subnet, count + 1);
      return address;
    }
    throw new UsageError(
      `kill:move needs a free address in the subnet ${subnet}; choose a larger one in the Compose file.`,
    );
  }
}
