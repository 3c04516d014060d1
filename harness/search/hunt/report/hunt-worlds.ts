import {
  type Evidence,
  faultSubject,
  limit,
  noEvidence,
  onRealNodesSubject,
  partSubject,
  type WantedProof,
} from '#harness/judge';
import { simulatorName, traitsOf } from '#harness/plan';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import type { HuntOffer } from './hunt-proofs.ts';

/** The runs of a hunt in one environment. `obstacle`: why it has stopped making them there; absent: it has not. */
export type WorldReport = Readonly<{ environment: string; runs: number; obstacle?: string }>;

type World = { runs: number; usualRuns: number; passed: number; inconclusive: number; readonly faults: Set<string> };

/** A *world* is an environment in which a hunt makes runs. This says what the worlds offer together, and what only one has tested. Pure. */
export class HuntWorlds {
  /** It shrinks if the simulator is given up. */
  offer: HuntOffer;
  readonly #first: HuntOffer;
  readonly #worlds = new Map<string, World>();
  #obstacle: string | undefined;
  #hasOpenFailure = false;

  /** `simulated`: what the simulator offers beside the real nodes of `first`, or why it cannot (default: the hunt does not use it). */
  constructor(first: HuntOffer, simulated?: HuntOffer | string) {
    this.#first = first;
    this.#obstacle = typeof simulated === 'string' ? simulated : undefined;
    this.offer = typeof simulated === 'object' ? offerOfBoth(first, simulated) : first;
    for (const name of [first.environment, ...(simulated === undefined ? [] : [simulatorName])])
      this.#worlds.set(name, { runs: 0, usualRuns: 0, passed: 0, inconclusive: 0, faults: new Set() });
  }

  get hasBoth(): boolean {
    return this.#worlds.size > 1;
  }

  get simulates(): boolean {
    return this.offer.environment === simulatorName;
  }

  get report(): readonly WorldReport[] {
    return [...this.#worlds].map(([environment, { runs }]) => ({
      environment,
      runs,
      ...(environment === simulatorName && this.#obstacle !== undefined && { obstacle: this.#obstacle }),
    }));
  }

  /** `hasOpenFailure`: a run has failed there, and the hunt has ended before it knew whether the simulator is the cause. */
  giveUpSimulator(obstacle: string, hasOpenFailure = false): void {
    this.#hasOpenFailure = hasOpenFailure;
    this.#obstacle = obstacle;
    this.offer = this.#first;
  }

  add({ environment = this.#first.environment, one, evidence, tried }: HuntedPlan): void {
    const world = this.#worlds.get(environment);
    if (world === undefined) return;
    world.runs += 1;
    world.usualRuns += Number(one.isAdded !== true);
    world.passed += evidence?.runs.passed ?? 0;
    if (one.isAdded !== true)
      world.inconclusive += (evidence?.runs.inconclusive ?? 0) - (evidence?.oldInconclusive ?? 0);
    for (const name of evidence?.runs.passed ? Object.keys(tried?.faults ?? {}) : []) world.faults.add(name);
  }

  /** Whether each world has made the runs that the user has asked for. */
  hasAllRuns(runsMax: number | null): boolean {
    const isDone = (name: string): boolean => this.#worlds.get(name)?.usualRuns === runsMax;
    return this.report.every(({ environment, obstacle }) => obstacle !== undefined || isDone(environment));
  }

  /** The entries of the account. Simulated runs alone do not make a hunt `valid` that was to test real nodes too. */
  get evidence(): Evidence {
    const [real, simulated] = this.#worlds.values();
    if (real === undefined || simulated === undefined) return noEvidence;
    const { where } = traitsOf(this.#first.environment);
    const none = ({ runs }: World): string => `no run has passed there${runs === 0 ? '; raise --time-limit' : ''}`;
    const onlySimulated = [...simulated.faults].filter((name) => !real.faults.has(name));
    const wanted: readonly (WantedProof | false)[] = [
      real.passed <= real.inconclusive && {
        subject: partSubject(`nodes ${where}`),
        isRequired: true,
        why: real.passed === 0 ? none(real) : 'half of the runs there, or more, ended unknown',
        reasonId: real.inconclusive === 0 ? 'untried' : 'manyUnknownRuns',
      },
      ...(real.passed > 0 ? onlySimulated : []).map((name) => ({
        subject: onRealNodesSubject(name),
        isRequired: false,
        why: 'only simulated runs had that',
      })),
      (this.#obstacle !== undefined || simulated.passed === 0) && {
        ...limit(`${simulated.passed > 0 ? 'further ' : ''}runs in the simulator`, this.#obstacle ?? none(simulated)),
        ...(this.#hasOpenFailure && ({ isRequired: true, reasonId: 'untried' } as const)),
      },
    ];
    return { ...noEvidence, wanted: wanted.filter((proof) => proof !== false) };
  }
}

function offerOfBoth(real: HuntOffer, simulated: HuntOffer): HuntOffer {
  const both = (key: 'kinds' | 'slow' | 'listed' | 'variants' | 'workloads'): readonly string[] => [
    ...new Set([...(simulated[key] ?? []), ...(real[key] ?? [])]),
  ];
  const drawn = real.kinds.map(faultSubject);
  return {
    ...simulated,
    ...Object.fromEntries(
      (['kinds', 'slow', 'listed', 'variants', 'workloads'] as const).map((key) => [key, both(key)]),
    ),
    undrawn: (simulated.undrawn ?? []).filter(({ subject }) => !drawn.includes(subject)),
  };
}
