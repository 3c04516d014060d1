import { type Op, type Operation, pairOps } from '#checker';
import { counted } from '#foundation';
import type { CommandEnd, NamedVerdict, SeenFinalCheck } from '#interfaces';
import { exitText } from '../environments/exit.ts';
import { crashLineOf, sureCrashLineOf } from './command-crash.ts';
import { healingProblems } from './fault-windows.ts';
import { checkComplains } from './proofs.ts';
import { messageWords } from './stable-words.ts';

/** The name of the check in reports and fingerprints. */
export const finalChecker = 'eventually';

type CheckedRun = Readonly<{ ops: readonly Op[]; nodes: readonly string[] }>;

/** A line of the check, and the operations that it names. */
type Message = Readonly<{ text: string; operations: readonly Operation[] }>;

const naming = /^ops? (\d+(?:, ?\d+)*): *(?=\S)/;
const shownMax = 3;
const kindsMax = 50;
const lineLengthMax = 300;

/** The verdict on the command of `eventually`, or one for each kind of violation, the earliest first. `seen` undefined: it never ran. Pure. */
export function judgeFinalCheck(seen: SeenFinalCheck | undefined, run: CheckedRun): readonly NamedVerdict[] {
  if (seen === undefined || 'skipped' in seen) {
    const reason = `the check has no result, because ${seen?.skipped ?? 'the run ended before it'}`;
    return [{ checker: finalChecker, verdict: { kind: 'unknown', reasons: [reason] } }];
  }
  const unknown = (reason: string): readonly NamedVerdict[] => [
    { checker: finalChecker, verdict: { kind: 'unknown', code: checkComplains, reasons: [reason] } },
  ];
  const { attempts, waitedMs, last, output } = seen;
  const effort = `${counted(attempts, 'attempt')} in ${(waitedMs / 1000).toFixed(1)} s`;
  if (last === null) return unknown(`the check did not end, and was killed (${effort}; see ${output})`);
  const code = 'code' in last.exit ? last.exit.code : null;
  const lines = linesOf(last.stdout);
  if (hasCheckPassed(last)) {
    const said = lines.length === 0 ? '' : ` It exited with status 0 after the line: ${lines.at(-1)}`;
    return [{ checker: finalChecker, verdict: { kind: 'valid', evidence: [`The check passed (${effort}).${said}`] } }];
  }
  const messages = messagesOf(lines, run.ops);
  const unnamed = last.stdout.split('\n').filter((line) => !naming.test(line.trim()));
  const stdout = [...unnamed, ...messages.flatMap(ownWordsOf)].join('\n');
  const crash = crashLineOf({ stdout, stderr: last.stderr })?.slice(0, lineLengthMax);
  if (code !== 1 || crash !== undefined || lines.length === 0) {
    const said = crash ?? linesOf(last.stderr).at(-1) ?? lines.at(-1);
    const how = code === 1 && crash === undefined ? ', but named no violation on its standard output' : '';
    return unknown(
      `the check itself failed: it ${exitText(last.exit)}${how} (${effort}; see ${output})${said === undefined ? '' : `: ${said}`}`,
    );
  }
  if (healingProblems(run.ops).some(({ isUnready }) => !isUnready))
    return unknown(`the check did not pass, but a fault was not healed: ${lines[0]}`);
  const kinds = Map.groupBy(messages, ({ text }) => messageWords(withZeros(text), run.nodes));
  return [...kinds].slice(0, kindsMax).map(([words, ofKind]) => violationOf(words, ofKind, output));
}

/** Whether an attempt has ended with status 0, and no part of it has crashed. */
export function hasCheckPassed(end: CommandEnd): boolean {
  return 'code' in end.exit && end.exit.code === 0 && sureCrashLineOf(end) === null;
}

/** A violation may repeat the error of its operation, or quote one of the system. Any other error in it is that of the check. */
function ownWordsOf({ text, operations }: Message): readonly string[] {
  const hadNoError = operations.length > 0 && operations.every(({ type }) => type === 'ok');
  return hadNoError ? [text.replaceAll(/(?<!\w)(["']).*?\1/g, '$1…$1')] : [];
}

function violationOf(words: string, messages: readonly Message[], output: string): NamedVerdict {
  const shown = messages.slice(0, shownMax).map(({ text }) => text);
  const more = messages.length - shown.length;
  return {
    checker: finalChecker,
    verdict: {
      kind: 'invalid',
      code: words === '' ? finalChecker : `${finalChecker}: ${words}`,
      evidence: more === 0 ? shown : shown.with(-1, `${shown.at(-1)} (and ${more} more in ${output})`),
      namedOperations: messages[0]?.operations ?? [],
    },
  };
}

/** In the order of their operations. A line that names an operation which does not exist stays as it is, and has no time. */
function messagesOf(lines: readonly string[], ops: readonly Op[]): readonly Message[] {
  const byIndex = new Map(pairOps(ops).map((one) => [one.invokeIndex, one]));
  const messages = lines.map((line): Message => {
    const [prefix = '', indexes] = naming.exec(line) ?? [];
    const operations = indexes?.split(',').flatMap((index) => byIndex.get(Number(index)) ?? []) ?? [];
    return { text: operations.length === 0 ? line : line.slice(prefix.length), operations };
  });
  const placeOf = ({ operations }: Message): number =>
    operations.length === 0 ? ops.length : Math.max(...operations.map(({ invokeIndex }) => invokeIndex));
  return messages.toSorted((one, other) => placeOf(one) - placeOf(other));
}

/** A loss and a duplicate often differ only in a count, so 0 counts as a word. The first number after a word is mostly a name: `seat 0`. */
function withZeros(text: string): string {
  return text.replaceAll(/(?<![\w.-])0(?![\w-]|\.\d)/g, (zero, at: number) =>
    at === 0 || /[\d"']/.test(text.slice(0, at)) || text.startsWith('0 time', at) ? 'zero' : zero,
  );
}

function linesOf(text: string): readonly string[] {
  return text.split('\n').flatMap((line) => line.trim().slice(0, lineLengthMax) || []);
}
