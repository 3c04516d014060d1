import type { Body, Build } from './build.ts';
import type { FileCode, LineInstruction } from './line-signs.ts';

/** The code of `bodies`, by source file. Addresses are counted from the entry point. */
export function fileCodes(
  { entry, blocks, image, isOptimized }: Build,
  bodies: readonly Body[],
): (file: string) => FileCode {
  const all = bodies.flatMap(({ code, symbol, name }) =>
    code.flatMap(({ address, forms, owners, sources }, at) =>
      sources.map(({ file, line }, depth) => {
        const { forms: [before = ''] = [], sources: earlier = [] } = code[at - 1] ?? {};
        const isFirst = before.startsWith('j') || !earlier.some((one) => one.line === line && one.file === file);
        const owner = owners[depth] ?? name;
        return {
          file,
          line,
          address: address - entry,
          forms,
          owner,
          host: symbol.address,
          isDirect: depth === 0,
          isFirst,
        };
      }),
    ),
  );
  const byFile = Map.groupBy(all, ({ file }) => file);
  return (file) => {
    const byLine: ReadonlyMap<number, readonly LineInstruction[]> = Map.groupBy(
      byFile.get(file) ?? [],
      ({ line }) => line,
    );
    const { first = 0, end = 0 } = blocks.files.find(({ path }) => path === file) ?? {};
    const starts = new Map<number, number[]>();
    blocks.blockAt.forEach((block, row) => {
      if (block < first || block >= end) return;
      const line = blocks.lines[block] ?? 0;
      (starts.get(line) ?? starts.set(line, []).get(line))?.push(blocks.addresses[row] ?? 0);
    });
    return {
      instructions: (line) => byLine.get(line) ?? [],
      starts: (line) => starts.get(line) ?? [],
      isOptimized,
      isGo: image.isGo,
    };
  };
}
