import { counted, percentText, sum, textTable } from '#foundation';
import type { Blocks, ProgramBlocks } from './blocks.ts';
import type { ProgramChange } from './change/change-report.ts';
import { programParts } from './program-parts.ts';

/** `lcov`: the path of a file with all lines; null: none are known. `obstacle` continues a sentence that begins with the name. */
export type CoverageReport = Readonly<{
  programs: readonly (CoveredProgram | Readonly<{ name: string; obstacle: string }>)[];
  lcov: string | null;
  /** Only with a baseline. */
  changes?: readonly ProgramChange[];
}>;

/** The numbers are in the `unit` of the program. */
type Share = Readonly<{ name: string; reached: number; total: number }>;

/** Its own share leaves out its dependencies, if lines are known. */
export type CoveredProgram = Share &
  Readonly<{
    unit: Blocks['unit'];
    /** Phrases for its code that is not counted, apart from the standard library. */
    leftOut: readonly string[];
    /** The packages or files in which the most lines ran: first its own, then dependencies. */
    parts: readonly (Share & Readonly<{ isDependency: boolean }>)[];
    /** The largest functions of those parts that never ran. */
    neverRan: readonly Readonly<{ name: string; size: number; part: string | null }>[];
  }>;

const inData = { own: 30, dependencies: 10, functions: 40, functionsOfPart: 5 } as const;
const inText = { parts: 8, dependencies: 2, functions: 5, nameLength: 60 } as const;

export function coveredProgram(name: string, blocks: ProgramBlocks, reached: Uint8Array): CoveredProgram {
  const countIn = (first: number, end: number): number =>
    reached.subarray(first, end).reduce((sum, one) => sum + one, 0);
  const all = programParts(blocks)
    .map((part) => ({
      ...part,
      reached: sum(part.files.map(({ first, end }) => countIn(first, end))),
      total: sum(part.files.map(({ first, end }) => end - first)),
    }))
    .toSorted((one, other) => other.reached - one.reached || other.total - one.total);
  const own = all.filter(({ isDependency }) => !isDependency);
  const dependencies = all.filter((part) => part.isDependency && part.reached > 0);
  const parts = [...own.slice(0, inData.own), ...dependencies.slice(0, inData.dependencies)];
  const never = blocks.functions
    .filter((one) => !one.name.startsWith('0x') && one.marks.every((block) => reached[block] === 0))
    .toSorted((one, other) => other.size - one.size);
  const ofParts = parts.flatMap(({ name: part, files }) =>
    never
      .filter(({ marks: [start = 0] }) => files.some(({ first, end }) => start >= first && start < end))
      .slice(0, inData.functionsOfPart)
      .map((one) => ({ name: shortName(one.name, blocks), size: one.size, part })),
  );
  return {
    name,
    unit: blocks.unit,
    leftOut: blocks.leftOut,
    reached: own.length === 0 ? countIn(0, blocks.count) : sum(own.map((part) => part.reached)),
    total: own.length === 0 ? blocks.count : sum(own.map(({ total }) => total)),
    parts: parts.map(({ files: _files, ...share }) => share),
    neverRan:
      parts.length === 0
        ? never.slice(0, inData.functions).map((one) => ({ name: one.name, size: one.size, part: null }))
        : ofParts.toSorted((one, other) => other.size - one.size),
  };
}

export function coverageLines({ programs }: CoverageReport): readonly string[] {
  return programs.flatMap((program) => ('obstacle' in program ? `${coverageHead(program)}.` : programLines(program)));
}

/** The share of a program and the code that is left out, without the last full stop. */
export function coverageHead(program: CoverageReport['programs'][number]): string {
  if ('obstacle' in program) return `No coverage of ${program.name}: it ${program.obstacle}`;
  const { name, total, unit, leftOut } = program;
  const without = leftOut.length === 0 ? '' : `. Not counted: ${leftOut.join('; ')}`;
  return `Code of ${name}: ${percentText(program)} of ${counted(total, unit)} ran${without}`;
}

function programLines(program: CoveredProgram): readonly string[] {
  const { unit, parts, neverRan } = program;
  const { own = [], other = [] } = Object.groupBy(parts, ({ isDependency }) => (isDependency ? 'other' : 'own'));
  const first = own.slice(0, inText.parts - Math.min(other.length, inText.dependencies));
  const shown = [...first, ...other.slice(0, inText.parts - first.length)];
  const largest = (part: string | null, count: number): string =>
    neverRan
      .filter((one) => one.part === part)
      .slice(0, count)
      .map((one) => `${cut(one.name)} (${counted(one.size, unit)})`)
      .join(', ');
  const head = coverageHead(program);
  const advice = unit === 'line' ? '' : '. Build it with debug information to see lines';
  if (shown.length <= 1) {
    const functions = largest(shown[0]?.name ?? null, inText.functions);
    return [`${head}${advice}.`, ...(functions === '' ? [] : [`  Never ran: ${functions}.`])];
  }
  const rows = shown.map((part) => [
    `${part.name}${part.isDependency ? ' (dependency)' : ''}`,
    `${percentText(part).padStart(5)} of`,
    part.total,
    largest(part.name, 2),
  ]);
  return [
    `${head}. The busiest parts, with the largest functions that never ran:`,
    ...textTable(rows).map((row) => `  ${row}`),
  ];
}

/** Without the path of a Go package, which its part tells. */
function shortName(name: string, { language }: Blocks): string {
  return language === 'go' ? name.replace(/^(?:[^([]*\/)?[^.]*\./, '') : name;
}

function cut(name: string): string {
  return name.length > inText.nameLength ? `${name.slice(0, inText.nameLength - 1)}…` : name;
}
