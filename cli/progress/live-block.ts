import { DefaultRenderer, Listr, ListrLogger, ProcessOutput } from 'listr2';
import { watchWrites } from './watch-writes.ts';

const updateEveryMs = 250;
/** The library hides and shows the cursor past its own stream. */
const isOfCursor = /^\p{Cc}\[\?25[lh]$/u;

/** The library would hold back all other output until the block ends. */
class SharedOutput extends ProcessOutput {
  override hijack(): void {}
  override release(): void {}
}

/** Lines at the bottom of a terminal that update, the first as a title. All other output appears above them. */
export class LiveBlock implements AsyncDisposable {
  readonly #stack = new DisposableStack();
  readonly #over = Promise.withResolvers<void>();
  readonly #shown: Promise<unknown>;
  #renderer: DefaultRenderer | null = null;
  #isOpen = true;
  /** Whether other output has left the cursor at the start of a line. */
  #isLineFree = true;

  constructor(linesOf: () => readonly string[]) {
    const take = (renderer: DefaultRenderer): void => void (this.#renderer = renderer);
    class Renderer extends DefaultRenderer {
      override async render(): Promise<void> {
        await super.render();
        take(this);
      }
    }
    const logger = new ListrLogger({ processOutput: new SharedOutput(process.stderr, process.stderr) });
    const show = async (_: unknown, task: { title: string; output: string }): Promise<void> => {
      const update = async (): Promise<void> => {
        if (!this.#isLineFree || this.#stack.disposed) return;
        if (!this.#isOpen) await this.#renderer?.render();
        this.#isOpen = true;
        const [title = '', ...lines] = linesOf();
        task.title = title;
        task.output = lines.join('\n') || 'starting';
        if (this.#isLineFree) this.#renderer?.update();
      };
      const timer = setInterval(() => void update(), updateEveryMs).unref();
      await this.#over.promise;
      clearInterval(timer);
    };
    const rendererOptions = { logger, lazy: true, clearOutput: true, formatOutput: 'truncate' } as const;
    const options = { renderer: Renderer, rendererOptions, forceTTY: true, registerSignalListeners: false };
    this.#shown = new Listr([{ title: linesOf()[0] ?? '', task: show }], options).run();
    for (const output of [process.stdout, process.stderr])
      if (output.isTTY) this.#stack.use(watchWrites(output, (text) => this.#makeRoom(text)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stack.dispose();
    this.#over.resolve();
    await this.#shown;
  }

  #makeRoom(text: string): void {
    if (isOfCursor.test(text)) return;
    if (this.#isOpen) this.#renderer?.end();
    this.#isOpen = this.#renderer === null;
    this.#isLineFree = text.endsWith('\n');
  }
}
