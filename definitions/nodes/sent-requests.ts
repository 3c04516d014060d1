import type { Secrets } from '#foundation';
import type { SentRequest } from '#interfaces';
import { excerpt } from './secrets.ts';

const shownMax = 3;

/** The latest request of each kind to each node. Errors in a history name only the template, so that equal ones can be counted. */
export class SentRequests {
  readonly #secrets: Secrets;
  readonly #byNode = new Map<string, Map<string, SentRequest>>();

  constructor(secrets: Secrets) {
    this.#secrets = secrets;
  }

  add(node: string, request: SentRequest): void {
    const known = this.#byNode.get(node) ?? new Map<string, SentRequest>();
    const kind = `${request.f} ${request.template}`;
    known.delete(kind);
    this.#byNode.set(node, known.set(kind, request));
  }

  forget(node: string): void {
    this.#byNode.delete(node);
  }

  /** Each with its answer, if it has one; the latest comes last. `f`: only those of this operation. */
  to(node: string, f?: string): readonly string[] {
    return this.#latest(node, f).map((request) => this.#withAnswer(request));
  }

  /** Fills in the request that `error` names, and lists the others. */
  explain(error: string, node: string, f?: string): Readonly<{ error: string; others: readonly string[] }> {
    const all = this.#latest(node, f);
    const named = all.findLast(({ template, answer }) => answer && error.includes(`${template} was answered`));
    return {
      error: named ? error.replace(`${named.template} was answered`, () => `${this.#text(named)} was answered`) : error,
      others: all.filter((one) => one !== named).map((one) => this.#withAnswer(one)),
    };
  }

  #latest(node: string, f: string | undefined): readonly SentRequest[] {
    return [...(this.#byNode.get(node)?.values() ?? [])].filter((one) => one.f === (f ?? one.f)).slice(-shownMax);
  }

  #text(request: SentRequest): string {
    return request
      .parts()
      .map((part) => excerpt(part, this.#secrets))
      .join(' ')
      .trim();
  }

  #withAnswer(request: SentRequest): string {
    const { answer } = request;
    return `${this.#text(request)}${answer === undefined ? '' : ` → ${excerpt(answer, this.#secrets)}`}`;
  }
}
