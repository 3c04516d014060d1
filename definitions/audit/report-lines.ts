const reportsMax = 1000;
const stackLinesMax = 200;
/** A frame of a sanitizer or of Go's race detector. */
const isFrame = / #\d+ | \S+\(\)$/;
/** Addresses, values and the numbers of threads, but not the line of a file or a part of a name. */
const changingNumbers = /(?<![\w+]|[a-z]:)\d\w*/g;

/** The lines of a log in which reports of one kind begin. After many reports it keeps only new ones, so repeats cannot crowd them out. */
export class ReportLines {
  readonly #numbers: number[] = [];
  readonly #seen = new Set<string>();
  #open: Readonly<{ number: number; texts: string[] }> | null = null;

  begin(number: number, line: string): void {
    this.finish();
    if (this.#numbers.length < 2 * reportsMax) this.#open = { number, texts: [line] };
  }

  /** Takes a line that begins no report. */
  follow(number: number, line: string): void {
    if (this.#open !== null && number - this.#open.number < stackLinesMax && isFrame.test(line))
      this.#open.texts.push(line);
  }

  finish(): readonly number[] {
    if (this.#open === null) return this.#numbers;
    const key = this.#open.texts.join('\n').replaceAll(changingNumbers, '');
    if (this.#numbers.length < reportsMax || !this.#seen.has(key)) this.#numbers.push(this.#open.number);
    this.#seen.add(key);
    this.#open = null;
    return this.#numbers;
  }
}
