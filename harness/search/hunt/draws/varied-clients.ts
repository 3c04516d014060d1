import { seededRng } from '#foundation';
import { checkSubject } from '#harness/judge';
import { policy } from '#nemesis';
import { bundledWorkload } from '#workloads';
import { sideFailure } from '../../lab/side-failures.ts';
import type { Combination } from '../runs/combination.ts';
import type { PlanAttempt } from '../runs/hunt-runs.ts';

/** What a run without faults has shown. Null: the hunt is over. */
export type Trial = PlanAttempt | null;

/** A dense run, by chance with large values or without some kinds of operation. The rest of the run stays as its seed has drawn it. */
export function withVariedClients(one: Combination): Combination {
  const { largeValues, omittingShare } = policy.clients;
  const rng = seededRng(one.seed).fork('clients');
  const isLarge = rng.fraction() < largeValues.share && one.workload === 'register';
  const valueBytes = rng.pick(largeValues.bytes);
  const optional = rng.shuffled(bundledWorkload(one.workload)?.optional ?? []);
  const omits = optional.length > 0 && rng.fraction() < omittingShare;
  const omitted = omits ? optional.slice(0, rng.int(1, optional.length)).toSorted() : null;
  return { ...one, ...(isLarge && { valueBytes }), ...(omitted !== null && { omitted }) };
}

/** Whether a node itself shows that something is wrong, by a crash, an alarm or a failed assertion. No misread answer can cause that. */
export function isShownByNode({ violations = [] }: PlanAttempt): boolean {
  return violations.some(({ family }) => family === 'report');
}

/** The sizes of values that a system takes. It promises nothing about others, so each size has to pass a run without faults first. */
export class UsableValues {
  readonly #say: (line: string) => void;
  readonly #tried = new Map<number, Promise<Trial>>();
  readonly #refused = new Set<number | undefined>();

  constructor(say: (line: string) => void) {
    this.#say = say;
  }

  /** `one`, with numbers as its values if its size has failed the trial. */
  withoutRefused(one: Combination): Combination {
    const { valueBytes, ...usual } = one;
    return this.#refused.has(valueBytes) ? usual : one;
  }

  /**
   * Runs `one`, after the trial of its size. A trial in which a node crashes is a finding, and takes the place of the run. Wrong answers
   * are only shown, because the store may have cut or converted the values.
   */
  async run(
    one: Combination,
    ways: Readonly<Record<'calmly' | 'asDrawn', (one: Combination) => Promise<Trial>>>,
  ): Promise<PlanAttempt | null> {
    const size = one.valueBytes;
    if (size === undefined) return ways.asDrawn(one);
    const earlier = this.#tried.get(size);
    const tried = earlier ?? ways.calmly(one).then((trial) => this.#learn(size, trial));
    this.#tried.set(size, tried);
    const trial = await tried;
    const failed = earlier === undefined && trial?.verdict === 'invalid' ? trial : null;
    if (failed !== null && isShownByNode(failed)) return failed;
    const ended = await ways.asDrawn(this.withoutRefused(one));
    if (ended === null || failed === null) return ended;
    const why = `It is no finding, because it tried values of ${size} bytes without faults, and a store may refuse, cut or convert those.`;
    return { ...ended, aside: [sideFailure(failed, why), ...(ended.aside ?? [])] };
  }

  #learn(size: number, trial: Trial): Trial {
    const lacksCas = trial?.missingProofs?.some(({ subject }) => subject === checkSubject('compare-and-set')) === true;
    if (trial?.verdict === 'valid' && !lacksCas) return trial;
    this.#refused.add(size);
    if (trial !== null)
      this.#say(`a run with "--value-size ${size} --nemesis none" does not pass, so the hunt leaves out that size`);
    return trial;
  }
}
