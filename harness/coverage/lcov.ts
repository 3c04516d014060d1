import type { Blocks } from './blocks.ts';

/** The records of a program in the format of LCOV; empty: its lines are not known. A count is 1 or 0, because a breakpoint fires once. */
export function lcovText({ files, functions, lines }: Blocks, reached: Uint8Array): string {
  const fileOf = new Int32Array(lines.length);
  for (const [number, { first, end }] of files.entries()) fileOf.fill(number, first, end);
  const functionsOf = Map.groupBy(functions, ({ marks }) => fileOf[marks[0] ?? 0]);
  const record = ({ path, first, end }: Blocks['files'][number], number: number): readonly string[] => {
    const all = functionsOf.get(number) ?? [];
    const byName = Map.groupBy(all, ({ name }) => name);
    const own = all.map(({ name, marks }) => ({
      // LCOV tells the functions of a file by their names, which closures may share.
      name: `${name.replaceAll(',', ';')}${byName.get(name)?.length === 1 ? '' : `@${lines[marks[0] ?? 0]}`}`,
      line: lines[marks[0] ?? 0],
      count: Number(marks.some((block) => reached[block] === 1)),
    }));
    const counts = [...reached.subarray(first, end)];
    return [
      `SF:${path}`,
      ...own.map(({ name, line }) => `FN:${line},${name}`),
      ...own.map(({ name, count }) => `FNDA:${count},${name}`),
      `FNF:${own.length}`,
      `FNH:${own.filter(({ count }) => count > 0).length}`,
      ...counts.map((count, place) => `DA:${lines[first + place]},${count}`),
      `LF:${counts.length}`,
      `LH:${counts.filter((count) => count > 0).length}`,
      'end_of_record\n',
    ];
  };
  return files.map((file, number) => record(file, number).join('\n')).join('');
}
