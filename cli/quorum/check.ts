import { writeFileSync } from 'node:fs';
import { quorumsArgument, zooCfgNamed } from '#definitions';
import { exitStatus, oneScreen, shellQuoted, UsageError, wholeAnswer, wholeNumber } from '#foundation';
import type { ExaminationLimits, QuorumExamination, QuorumModel, QuorumSystem } from '#quorums';
import {
  checkDetailsText,
  checkReport,
  checkText,
  intersectionSvg,
  lostText,
  type NextCommands,
  roundsAnswer,
  roundsReport,
} from '#quorums/report';
import { printResult } from '../print.ts';
import { askedChange } from './asked-change.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedModel, askedModel, refuseUnsettable } from './asked-model.ts';
import { type AskedSystem, askedAgain, askedQuorums } from './asked-system.ts';
import { withStatedToday } from './asked-today.ts';

/** The options of `quorum check` as parsed by commander. */
export type CheckOptions = AskedSystem &
  AskedModel &
  AskedCircumstances &
  Readonly<{ steps?: string; svg?: string; details?: boolean; json?: boolean }>;

/** The exit status for each answer. */
const safetyStatus: Readonly<Record<QuorumExamination['safety'], number>> = {
  safe: exitStatus.valid,
  unsafe: exitStatus.invalid,
  undecided: exitStatus.unknown,
};

/**
 * Prints whether quorums are safe, why, and what they cost. Returns 0 for safe, 1 for unsafe and 2 for undecided. With today's quorums and safe new
 * ones, that is the verdict on the change.
 */
export async function checkCommand(file: string | undefined, options: CheckOptions): Promise<number> {
  const asked = askedQuorums(file, options);
  if (!('kind' in asked)) return checkRounds(asked, await askedModel(options, file), options);
  const withToday = await withStatedToday(options);
  return checkSystem(asked, await askedModel(withToday, file), file, withToday);
}

async function checkSystem(
  system: QuorumSystem,
  model: QuorumModel,
  file: string | undefined,
  options: CheckOptions,
): Promise<number> {
  await refuseUnsettable(system, model, options);
  const circumstances = askedCircumstances(options, [system], model);
  const { today, zones } = circumstances;
  const report = checkReport(system, circumstances, limitsOf(options));
  const { change, answer } =
    today === null || report.safety !== 'safe'
      ? { change: null, answer: null }
      : await askedChange({ today, candidate: system, file, zones, lost: lostText(report.zones) }, model, options);
  if (options.svg !== undefined) writeSvg(options.svg, intersectionSvg(system, report));
  const text = options.details === true ? checkDetailsText : checkText;
  const objection = answer?.objection ?? null;
  const result = { ...report, change: change && { ...change, objection } };
  printResult(options, result, () => text(system, report, next(system, file, options), answer));
  return objection === null ? safetyStatus[report.safety] : exitStatus[objection.verdict];
}

function checkRounds(rounds: readonly QuorumSystem[], model: QuorumModel, options: CheckOptions): number {
  for (const option of ['svg', 'failure', 'zoneFailure', 'latency', 'today'] as const) {
    if (options[option] !== undefined) {
      const name = option === 'zoneFailure' ? 'zone-failure' : option;
      throw new UsageError(`--${name} needs a single quorum system; this file has one for each round.`);
    }
  }
  const report = roundsReport(rounds, { ...limitsOf(options), ...model });
  printResult(options, report, () => (options.details === true ? wholeAnswer : oneScreen)(roundsAnswer(report)));
  return safetyStatus[report.safety];
}

function limitsOf({ steps }: CheckOptions): ExaminationLimits {
  return steps === undefined ? {} : { steps: wholeNumber('--steps', steps, 1, Number.MAX_SAFE_INTEGER) };
}

/** `run` takes sizes and files only as options. */
function next(system: QuorumSystem, file: string | undefined, options: CheckOptions): NextCommands {
  const again = askedAgain(file, options);
  const tested = options.system ?? (zooCfgNamed(file) === null ? undefined : 'zookeeper');
  const zones = options.zones === undefined ? '' : ` --zones ${shellQuoted(options.zones)}`;
  if (tested !== undefined)
    return {
      toBreak: again,
      toRun: `--system ${shellQuoted(tested)} --quorums ${shellQuoted(file ?? quorumsArgument(system))}`,
      toCertify:
        options.today && `${again} --today ${shellQuoted(options.today)} --system ${shellQuoted(tested)}${zones}`,
    };
  if (system.kind !== 'cardinality') return { toBreak: again, toRun: `--quorums ${again}` };
  const { nodes, phase1, classic, fast } = system;
  const rounds = fast === null ? '--protocol flexible' : `--fast ${fast}`;
  return {
    toBreak: again,
    toRun: `--nodes ${nodes} --phase1 ${phase1} --classic ${classic} ${rounds} --nemesis quorum`,
  };
}

function writeSvg(path: string, svg: string): void {
  try {
    writeFileSync(path, svg);
  } catch (error) {
    throw new UsageError(`--svg ${path}: the file cannot be written.`, { cause: error });
  }
}
