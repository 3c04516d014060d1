import type { ProbeKey, Probes } from '#checker';

/** Keeps the errors of the requests for the nodes' own state, so that an oracle without answers can say why. */
export class ProbeErrors {
  readonly #explain: (error: unknown) => string;
  readonly #errors: Partial<Record<ProbeKey, Record<string, string>>> = {};

  constructor(explain: (error: unknown) => string) {
    this.#explain = explain;
  }

  get all(): Probes['errors'] {
    return this.#errors;
  }

  /** Passes the answer or the error on. An answer ends an error, but one for another key of `localRead` does not. */
  async watch<Answer>(key: ProbeKey, node: string, ask: () => Promise<Answer>): Promise<Answer> {
    try {
      const answer = await ask();
      if (key !== 'localRead') delete this.#errors[key]?.[node];
      return answer;
    } catch (error) {
      this.#errors[key] = { ...this.#errors[key], [node]: this.#explain(error) };
      throw error;
    }
  }
}
