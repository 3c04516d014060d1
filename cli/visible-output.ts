import { visibleText } from '#foundation';

type Output = Pick<NodeJS.WriteStream, 'write'>;

/**
 * Escapes control characters and direction marks in everything written to `output`, until disposed. Results quote
 * histories, names and scenarios, which are untrusted. Only for stdout, because progress on stderr moves the cursor.
 */
export function withVisibleText(output: Output): Disposable {
  const { write } = output;
  output.write = (chunk: unknown, ...rest: readonly unknown[]): boolean =>
    Reflect.apply(write, output, [typeof chunk === 'string' ? visibleText(chunk) : chunk, ...rest]) === true;
  return {
    [Symbol.dispose]: () => {
      output.write = write;
    },
  };
}
