import { invariant } from '#foundation';
import type { ActiveFault, CutLink, CuttableLinks, Fault, LinkObservation, ProbeResult, System } from '#interfaces';
import { grudgeLinks } from '#nemesis';

/** Cuts the links of a grudge. The proof is that each link was used and let nothing pass, and that the nodes tried to use one. */
export class PartitionFault implements ActiveFault {
  readonly fault: Extract<Fault, { kind: 'partition' }>;
  readonly #cut: readonly CutLink[];
  readonly #links: CuttableLinks;
  #hasStoppedTraffic = false;

  constructor(fault: Extract<Fault, { kind: 'partition' }>, links: CuttableLinks, portOf?: System['portOf']) {
    this.fault = fault;
    this.#cut = cutLinks(fault, portOf);
    this.#links = links;
  }

  async begin(): Promise<void> {
    await this.#links.cut(this, this.#cut);
  }

  async probe(): Promise<ProbeResult> {
    const states = await this.#links.observe(this.#cut);
    const inState = (state: LinkObservation): readonly string[] =>
      this.#cut.filter((_, index) => states[index] === state).map(({ from, to }) => `${from}→${to}`);
    const isCut = states.length > 0 && states.every((state) => state === 'cut');
    const traffic = isCut && this.#links.traffic !== undefined ? await this.#links.traffic(this.#cut) : null;
    this.#hasStoppedTraffic ||= (traffic?.stopped ?? 0) > 0;
    const isIdle = traffic !== null && !this.#hasStoppedTraffic;
    const bypassed = (traffic?.bypassed ?? []).map(({ from, to }) => `${from}→${to}`);
    return {
      effective: isCut && bypassed.length === 0,
      ...(isIdle && { isIdle }),
      healed: states.every((state) => state === 'passes'),
      evidence: [
        `${inState('cut').length} of ${states.length} links let nothing pass`,
        ...listing('pass', inState('passes')),
        ...listing('undecided', inState('undecided')),
        ...listing('but nodes are connected at other addresses than those in {peers}', bypassed),
        ...(isIdle ? ['no traffic of the nodes was stopped'] : []),
      ].join('; '),
    };
  }

  async heal(): Promise<void> {
    await this.#links.restore(this, this.#cut);
  }
}

function cutLinks({ grudge, port }: PartitionFault['fault'], portOf: System['portOf']): readonly CutLink[] {
  if (port === undefined) return grudgeLinks(grudge);
  invariant(portOf !== undefined, 'the plan has checked that partitions take a port');
  return grudgeLinks(grudge).flatMap((link) =>
    (['from', 'to'] as const)
      .filter((at) => port.of.includes(link[at]))
      .map((at) => ({ ...link, port: { at, id: portOf(link[at], port.name) } })),
  );
}

function listing(what: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${what}: ${names.join(', ')}`];
}
