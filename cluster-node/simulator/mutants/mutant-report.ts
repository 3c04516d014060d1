import { bugs } from '#cluster-node';
import { textTable, wholeAnswer } from '#foundation';
import { systemText } from '#quorums';
import type { Conviction } from './conviction.ts';
import type { ShrunkSize, SwarmResult } from './mutant-task.ts';
import type { TriedMutant } from './try-mutants.ts';

/** The result of `ballotproof mutants` as plain data, printed by `--json`. */
export type MutantReport = Readonly<{
  version: 1;
  /** `unknown`: interrupted before all mutants were tried, without a failure so far. */
  verdict: 'valid' | 'invalid' | 'unknown';
  reasonId?: 'cancelled';
  /** The number of selected mutants. */
  wanted: number;
  mutants: readonly MutantLine[];
  /** `survived`: mutants that were not caught. `accused`: mutants in whose settings the correct protocol failed. */
  survived: readonly string[];
  accused: readonly string[];
  /** Median number of random scenarios until a mutant was caught. null: none were run, or most mutants survived. */
  medianSeeds: number | null;
  /** Bugs that this node cannot have, with the reason. */
  notInTheNode: readonly Readonly<{ number: number; name: string; because: string }>[];
  durationMs: number;
}>;

type Found = Readonly<{ seeds: number; conviction: Conviction | null }>;

/** The results for one mutant. null: not tried. */
export type MutantLine = Readonly<{
  number: number;
  name: string;
  wrongStep: string;
  setting: string;
  directed: Readonly<{ byEverybody: Found; byClients: Found }> | null;
  swarm: Readonly<{ byEverybody: Found; byClients: Found }> | null;
  /** The size of the reduced scenario: the random one, or else the directed one. */
  shrunk: ShrunkSize | null;
  /** Number of runs of the correct protocol at the same settings, and its first violation. */
  control: Readonly<{ runs: number; violation: string | null }>;
}>;

/** The verdict is `valid` if every trial caught all of the `wanted` mutants and the correct protocol never failed. */
export function mutantReport(
  tried: readonly TriedMutant[],
  { wanted, durationMs }: Pick<MutantReport, 'wanted' | 'durationMs'>,
): MutantReport {
  const lines = tried.map(lineOf);
  const survived = lines.filter(isSurvivor).map(({ name }) => name);
  const accused = lines.filter(({ control }) => control.violation !== null).map(({ name }) => name);
  const isClean = survived.length === 0 && accused.length === 0;
  return {
    version: 1,
    verdict: !isClean ? 'invalid' : tried.length < wanted ? 'unknown' : 'valid',
    ...(isClean && tried.length < wanted && { reasonId: 'cancelled' }),
    wanted,
    mutants: lines,
    survived,
    accused,
    medianSeeds: medianSeeds(lines),
    notInTheNode: bugs.flatMap(({ number, name, notInTheNode }) => {
      if (notInTheNode === undefined) return [];
      const because = notInTheNode.kind === 'needs' ? `needs ${notInTheNode.capability}` : notInTheNode.because;
      return [{ number, name, because }];
    }),
    durationMs,
  };
}

/** The report as text. */
export function mutantText({ mutants, survived, accused, medianSeeds: median, ...rest }: MutantReport): string {
  const runs = mutants.reduce((sum, { control }) => sum + control.runs, 0);
  const byClients = mutants.filter(({ directed, swarm }) => isByClients(directed) || isByClients(swarm));
  const others = mutants.filter((line) => !byClients.includes(line)).map(({ name }) => name);
  const items = [
    ...tableLines(mutants),
    '',
    ...(mutants.length === rest.wanted
      ? []
      : [`Interrupted: only ${mutants.length} of ${rest.wanted} mutants were tried.`]),
    survived.length === 0
      ? `All ${mutants.length} mutants${mutants.length === rest.wanted ? '' : ' tried'} were caught.`
      : `${survived.length} of ${mutants.length} mutants survived: ${survived.join(', ')}.`,
    shrunkLegend,
    `Caught by client histories alone: ${byClients.length}${others.length === 0 ? '' : `; missed: ${others.join(', ')}`}.`,
    ...(median === null ? [] : [`Median number of random scenarios until caught: ${median}.`]),
    accused.length === 0
      ? `The correct protocol passed ${runs} runs with the same settings.`
      : `The correct protocol failed with the settings of ${accused.join(', ')}: ${firstAccusation(mutants)}`,
    ...rest.notInTheNode.map(({ number, name, because }) => `Not tried: bug ${number}, ${name}: ${because}.`),
    `${(rest.durationMs / 1000).toFixed(1)} s`,
  ];
  return wholeAnswer([[{ items }]]);
}

const shrunkLegend =
  'Shrunk: client operations + faults + message rules in the reduced scenario; "…" means that "ballotproof shrink" can reduce it further.';

/** A table for the directed scenarios and one for the random ones, because a single one would be wider than a screen. */
function tableLines(mutants: readonly MutantLine[]): readonly string[] {
  const hasDirected = mutants.some(({ directed }) => directed);
  const directed = [
    ['bug', 'mutant', 'quorum sizes', 'directed scenario', 'clients alone', 'shrunk'],
    ...mutants.map(({ number, name, setting, directed: found, shrunk }) => [
      number,
      name,
      setting,
      judgeText(found?.byEverybody),
      judgeText(found?.byClients),
      sizeText(shrunk),
    ]),
  ];
  if (!mutants.some(({ swarm }) => swarm)) return textTable(directed);
  const random = [
    ['bug', 'mutant', 'random scenarios', 'seeds', 'events', 'clients alone', 'seeds', hasDirected ? '' : 'shrunk'],
    ...mutants.map(({ number, name, swarm, shrunk }) => [
      number,
      name,
      judgeText(swarm?.byEverybody),
      swarm?.byEverybody?.seeds ?? '',
      swarm?.byEverybody?.conviction?.events ?? '',
      judgeText(swarm?.byClients),
      swarm?.byClients?.seeds ?? '',
      hasDirected ? '' : sizeText(shrunk),
    ]),
  ];
  return [...(hasDirected ? [...textTable(directed), ''] : []), ...textTable(random)];
}

function sizeText(shrunk: ShrunkSize | null): string {
  if (shrunk === null) return '';
  const { operations, faults, messages, isMinimal } = shrunk;
  return `${operations}+${faults}+${messages}${isMinimal ? '' : '…'}`;
}

function judgeText(found: Found | undefined): string {
  if (found === undefined) return '';
  return found.conviction?.judge ?? 'survived';
}

function lineOf({ mutant, directed, swarm, shrunk }: TriedMutant): MutantLine {
  const { number, name, wrongStep, system } = mutant;
  const accusation = directed?.control ?? swarm?.control.violation ?? null;
  return {
    number,
    name,
    wrongStep,
    setting: systemText(system),
    directed:
      directed === null ? null : { byEverybody: once(directed.byEverybody), byClients: once(directed.byClients) },
    swarm: swarm === null ? null : { byEverybody: swarm.byEverybody, byClients: swarm.byClients },
    shrunk,
    control: {
      runs: (directed === null ? 0 : 1) + (swarm?.control.seeds ?? 0),
      violation: accusation === null ? null : accusationText(accusation),
    },
  };
}

function once(conviction: Conviction | null): SwarmResult {
  return { seeds: 1, conviction };
}

function accusationText(violation: Readonly<{ judge: string; message: string; seed?: number }>): string {
  const where = violation.seed === undefined ? 'in the directed scenario' : `with seed ${violation.seed}`;
  return `${where}, ${violation.judge}: ${violation.message}`;
}

function firstAccusation(lines: readonly MutantLine[]): string {
  return lines.find(({ control }) => control.violation !== null)?.control.violation ?? '';
}

/** A mutant that only the client histories miss is not a survivor. */
function isSurvivor({ directed, swarm }: MutantLine): boolean {
  return directed?.byEverybody.conviction === null || swarm?.byEverybody.conviction === null;
}

function isByClients(trial: MutantLine['swarm']): boolean {
  return trial !== null && trial.byClients.conviction !== null;
}

function medianSeeds(lines: readonly MutantLine[]): number | null {
  const seeds = lines
    .flatMap(({ swarm }) => (swarm === null ? [] : [swarm.byEverybody]))
    .map((found) => (found.conviction === null ? Number.POSITIVE_INFINITY : found.seeds))
    .sort((one, other) => one - other);
  const middle = seeds[Math.floor(seeds.length / 2)];
  return middle === undefined || middle === Number.POSITIVE_INFINITY ? null : middle;
}
