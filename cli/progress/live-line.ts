import { clearLine } from '../print.ts';
import { watchWrites } from './watch-writes.ts';

type Output = Pick<NodeJS.WriteStream, 'write' | 'isTTY'>;

const updateEveryMs = 250;
/** Wide characters could still make the line wrap, and then only its last row would be erased. */
const wrapping = { off: '\u001b[?7l', on: '\u001b[?7h' } as const;

/** One line at the bottom of a terminal that updates. All other output appears above it. */
export class LiveLine implements Disposable {
  readonly #stack = new DisposableStack();
  readonly #write: (text: string) => void;
  #shown: string | null = null;
  /** Whether other output has left the cursor at the start of a line. A question to the user has not. */
  #isLineFree = true;

  /** `other` may reach the same terminal, also through a pipe. */
  constructor(lineOf: () => string, { terminal, other }: Readonly<Record<'terminal' | 'other', Output>>) {
    this.#write = terminal.write.bind(terminal);
    for (const output of [terminal, other])
      this.#stack.use(
        watchWrites(output, (text) => {
          this.#erase();
          if (output.isTTY && text !== '') this.#isLineFree = text.endsWith('\n');
        }),
      );
    const timer = setInterval(() => this.#show(lineOf()), updateEveryMs).unref();
    this.#stack.defer(() => clearInterval(timer));
  }

  [Symbol.dispose](): void {
    this.#stack.dispose();
    this.#erase();
  }

  #show(line: string): void {
    if (!this.#isLineFree || line === this.#shown) return;
    this.#write(`${clearLine}${wrapping.off}${line}${wrapping.on}`);
    this.#shown = line;
  }

  #erase(): void {
    if (this.#shown !== null) this.#write(clearLine);
    this.#shown = null;
  }
}
