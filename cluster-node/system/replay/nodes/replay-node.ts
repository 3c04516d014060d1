import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type DecodedInputs,
  decodeInputs,
  InputsDamage,
  inputsDirectory,
  JournalDamage,
  type JournalFrame,
  journalFrames,
  type NodeOptions,
  type Rules,
} from '#cluster-node';
import { compareLife, type LifeReplay } from './compare-life.ts';
import { traceByLife } from './trace-lines.ts';

/** The files of a node, and the options that it was started with. */
export type RecordedNode = Readonly<{
  node: string;
  options: NodeOptions;
  /** Overrides the rules in `options`. */
  rules?: Rules;
  dataDirectory: string;
  traceFile: string;
}>;

/** The replays of all incarnations of a node. `problem`: why some or all of them cannot be replayed; null: all can. */
export type NodeReplay = Readonly<{ node: string; lives: readonly LifeReplay[]; problem: string | null }>;

/**
 * Replays every incarnation of a node whose inputs were recorded, each from the journal as it was when that incarnation
 * started. Compares the checksum of effects after each batch, the journal byte for byte, and the trace event for event.
 */
export function replayNode({ node, options, rules, dataDirectory, traceFile }: RecordedNode): NodeReplay {
  const journalFile = join(dataDirectory, 'journal');
  const directory = join(dataDirectory, inputsDirectory);
  if (!existsSync(journalFile)) return { node, lives: [], problem: 'it left no journal' };
  if (!existsSync(directory)) return { node, lives: [], problem: 'its inputs were not recorded' };
  try {
    const journal = readFileSync(journalFile);
    const frames = journalFrames(journal);
    const starts = frames.flatMap((frame, index) => (isStart(frame) ? [index] : []));
    const traces = traceByLife(traceFile);
    const problems: string[] = [];
    const lives: LifeReplay[] = [];
    for (const [place, start] of starts.entries()) {
      const incarnation = place + 1;
      const inputs = inputsOf(directory, { node, incarnation });
      if (inputs === null) {
        problems.push(`the inputs of life ${incarnation} are missing`);
        continue;
      }
      const { offset = 0 } = frames[start] ?? {};
      const end = frames[starts[place + 1] ?? frames.length]?.offset ?? journal.length;
      lives.push(
        compareLife({
          past: {
            options,
            ...(rules !== undefined && { rules }),
            records: frames.slice(0, start).flatMap(({ records }) => records),
            frames: start,
            inputs,
          },
          journal: journal.subarray(offset, end),
          trace: traces.get(incarnation) ?? [],
        }),
      );
    }
    return { node, lives, problem: problems[0] ?? null };
  } catch (error) {
    if (!(error instanceof InputsDamage) && !(error instanceof JournalDamage)) throw error;
    return { node, lives: [], problem: error.message };
  }
}

function isStart({ records }: JournalFrame): boolean {
  return records[0]?.kind === 'start';
}

/**
 * Returns null if there is no such file. A file without a complete frame belongs to an incarnation that ended within milliseconds.
 * @throws InputsDamage
 */
function inputsOf(directory: string, life: Readonly<{ node: string; incarnation: number }>): DecodedInputs | null {
  const file = join(directory, String(life.incarnation));
  if (!existsSync(file)) return null;
  const bytes = readFileSync(file);
  const inputs = decodeInputs(bytes);
  if (inputs === null) return { ...life, batches: [], end: 'cut', tornBytes: bytes.length };
  if (inputs.node === life.node && inputs.incarnation === life.incarnation) return inputs;
  throw new InputsDamage(`${file} belongs to life ${inputs.incarnation} of ${inputs.node}`);
}
