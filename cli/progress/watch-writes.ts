/** Calls `before` with each chunk that is written to `output`, until it is disposed. */
export function watchWrites(output: Pick<NodeJS.WriteStream, 'write'>, before: (text: string) => void): Disposable {
  const { write } = output;
  output.write = (chunk: unknown, ...rest: readonly unknown[]): boolean => {
    before(String(chunk));
    return Reflect.apply(write, output, [chunk, ...rest]) === true;
  };
  return { [Symbol.dispose]: () => void (output.write = write) };
}
