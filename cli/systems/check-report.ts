import { type Answer, type AnswerPart, oneScreen, screenSize, wholeAnswer, withShortNames } from '#foundation';
import type { CheckFinding } from '#harness/doctor';
import { say } from '../print.ts';

const labels: Readonly<Record<CheckFinding['kind'], string>> = {
  ok: 'ok',
  problem: 'PROBLEM',
  violation: 'INVALID',
  unseen: 'UNKNOWN',
  skipped: 'skipped',
};

/** The others are in the folder of the check. */
const pagesMax = 3;

/** The findings of `systems check`. They are printed when it is disposed, so an error does not lose them. */
export class CheckReport implements Disposable {
  readonly #title: string;
  readonly #findings: CheckFinding[] = [];
  readonly #isJson: boolean;
  #conclusion: readonly AnswerPart[] = [];
  #data: object = {};

  constructor(title: string, { json = false }: Readonly<{ json?: boolean }> = {}) {
    this.#isJson = json;
    this.#title = title;
  }

  add(finding: CheckFinding): void {
    this.#findings.push(finding);
  }

  count(kind: CheckFinding['kind']): number {
    return this.#findings.filter((one) => one.kind === kind).length;
  }

  /** `data`: the conclusion for `--json`. */
  end(conclusion: readonly AnswerPart[], data: object = {}): void {
    this.#data = data;
    this.#conclusion = conclusion;
  }

  /** If the findings do not fit the screen, the log gets all of them, and the answer only names those that are fine. */
  [Symbol.dispose](): void {
    if (this.#isJson) {
      process.stdout.write(`${JSON.stringify({ title: this.#title, findings: this.#findings, ...this.#data })}\n`);
      return;
    }
    const rows = { items: this.#findings.map(rowOf) };
    const whole = wholeAnswer(this.#around([rows]));
    if (whole.trimEnd().split('\n').length <= screenSize.lines) {
      process.stdout.write(whole);
      return;
    }
    say(wholeAnswer([[rows]]));
    const names = this.#findings.flatMap(({ kind, text }) => (kind === 'ok' ? text.replace(/: [^]*/, '') : []));
    const fine = names.length === 0 ? [] : [rowOf({ kind: 'ok', text: [...new Set(names)].join(', ') })];
    const others = (['violation', 'problem', 'unseen', 'skipped'] as const).map((wanted) => ({
      items: this.#findings.filter(({ kind }) => kind === wanted).map(rowOf),
    }));
    process.stdout.write(oneScreen(this.#around([{ items: fine }, ...others])));
  }

  #around(parts: readonly AnswerPart[]): Answer {
    const pages = this.#findings.flatMap(({ page }) => page ?? []).slice(0, pagesMax);
    return [[{ items: [this.#title] }, ...parts, ...this.#conclusion, { label: 'Page', items: pages, isToCopy: true }]];
  }
}

function rowOf({ kind, text }: CheckFinding): string {
  return `  ${labels[kind].padEnd(7)}  ${withShortNames(text)}`;
}
