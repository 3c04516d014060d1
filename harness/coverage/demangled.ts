import { binutils } from './binutils.ts';

type Named = Readonly<{ name: string }>;

/** Parts that the compiler has split off. */
export const splitName: RegExp = /\.(?:cold|part)\b/;

/** Gives the functions of C++ and Rust the names of their source, without parameters. @throws NotCoverable */
export async function demangled<One extends Named>(
  functions: readonly One[],
  signal: AbortSignal,
): Promise<readonly One[]> {
  const names = await sourceNames(
    functions.map(({ name }) => name),
    ['--no-params'],
    signal,
  );
  return functions.map((one) => ({ ...one, name: names.get(one.name) ?? one.name }));
}

/** Adds the parameters to each name that functions with different symbols share. @throws NotCoverable */
export async function withOverloads<One extends Named & Readonly<{ symbol: string }>>(
  functions: readonly One[],
  signal: AbortSignal,
): Promise<readonly One[]> {
  const groups = [...Map.groupBy(functions, ({ name }) => name).values()].filter((group) => group.length > 1);
  const names = await sourceNames(
    groups.flat().map(({ symbol }) => symbol),
    [],
    signal,
  );
  return functions.map((one) => ({ ...one, name: names.get(one.symbol) ?? one.name }));
}

/** By symbol, for those that are mangled. */
async function sourceNames(
  symbols: readonly string[],
  flags: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string>> {
  const mangled = symbols.filter((symbol) => /^_[ZR]\S+$/.test(symbol));
  if (mangled.length === 0) return new Map();
  const lines: string[] = [];
  await binutils('c++filt', {
    args: [...flags, '--no-verbose'],
    input: `${mangled.join('\n')}\n`,
    signal,
    onLine: (line) => void lines.push(line.replace(/ \[clone .*/, '')),
  });
  return new Map(
    mangled.map((symbol, place) => [symbol, `${lines[place] ?? symbol}${splitName.exec(symbol)?.[0] ?? ''}`]),
  );
}
