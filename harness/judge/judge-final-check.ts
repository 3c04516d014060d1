import { type Op, type Operation, pairOps } from '#checker';
import { counted, type ReasonId } from '#foundation';
import { exitText } from '#harness/stored';
import type { CheckTest, CommandEnd, NamedVerdict, SeenFinalCheck } from '#interfaces';
import { hasEndedWell, lineLengthMax, linesOf, naming, newLineOf } from './check-output.ts';
import { crashLineOf } from './command-crash.ts';
import { healingProblems } from './fault-windows.ts';
import { checkComplains } from './proofs.ts';
import { messageWords } from './stable-words.ts';

/** The name of the check in reports and fingerprints. */
export const finalChecker = 'eventually';

/** The limit of a run whose operations have no check, as a part of a sentence. */
export const noDataText: string = `without "${finalChecker}", no data was checked`;

/** Why a check has never been seen to fail, as a part of a sentence. */
export const vainSabotage = 'it also passed with an invented operation, disowned ones and lost data';

type CheckedRun = Readonly<{ ops: readonly Op[]; nodes: readonly string[] }>;

/** A line of the check, and the operations that it names. */
type Message = Readonly<{ text: string; operations: readonly Operation[] }>;

const shownMax = 3;
const kindsMax = 50;

/** The verdict on the command of `eventually`, or one for each kind of violation, the earliest first. `seen` undefined: it never ran. Pure. */
export function judgeFinalCheck(seen: SeenFinalCheck | undefined, run: CheckedRun): readonly NamedVerdict[] {
  if (seen === undefined || 'skipped' in seen) {
    const reason = `the check has no result, because ${seen?.skipped ?? 'the run ended before it'}`;
    return [{ checker: finalChecker, verdict: { kind: 'unknown', reasons: [reason] } }];
  }
  if (seen.verdicts !== undefined) return seen.verdicts;
  const unknown = (reason: string, reasonId?: ReasonId): readonly NamedVerdict[] => [
    { checker: finalChecker, verdict: { kind: 'unknown', code: checkComplains, reasonId, reasons: [reason] } },
  ];
  const { attempts, waitedMs, last, output, test } = seen;
  const effort = `${counted(attempts, 'attempt')} in ${(waitedMs / 1000).toFixed(1)} s`;
  if (last === null) return unknown(`the check did not end, and was killed (${effort}; see ${output})`);
  const code = statusOf(last);
  const lines = linesOf(last.stdout);
  if (hasEndedWell(last)) {
    const unsure = test === null ? null : unsureLineOf(last, test, run.nodes);
    if (unsure === null) return [passOf(effort, lines, test)];
    return unknown(
      `the check exited with status 0, but printed "${unsure}" (see ${output}). After a violation it has to exit with status 1, which a pipe such as "| tee" loses. Print notes on standard error`,
      'unsureCheck',
    );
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
  if (test?.isSingleUse === true)
    return unknown(
      `the check passed once, and failed from its next call on, so it may have changed the system itself (see ${output}): ${lines[0]}`,
      'singleUseCheck',
    );
  const mistake = ownMistakeOf(lines, test?.first ?? null, run.nodes);
  if (mistake !== null)
    return unknown(
      `the check failed before the first operation too, so it accuses nobody (see ${output}): ${mistake}`,
      'brokenCheck',
    );
  if (healingProblems(run.ops).some(({ isUnready }) => !isUnready))
    return unknown(`the check did not pass, but a fault was not healed: ${lines[0]}`);
  const kinds = Map.groupBy(messages, ({ text }) => kindOf(text, run.nodes));
  return [...kinds].slice(0, kindsMax).map(([words, ofKind]) => violationOf(words, ofKind, output));
}

function passOf(effort: string, lines: readonly string[], test: CheckTest | null): NamedVerdict {
  const noticed = test?.sabotage?.noticed;
  const said = lines.length === 0 ? '' : ` It exited with status 0 after the line: ${lines.at(-1)}`;
  const evidence = [
    `The check passed (${effort}).${said}`,
    ...(typeof noticed === 'string' ? [`It can fail: it noticed ${noticed}.`] : []),
    ...(noticed === null ? [`It has never been seen to fail: ${vainSabotage}.`] : []),
    ...(test?.isSingleUse === true ? ['It failed when it was called again at once, so it was not sabotaged.'] : []),
  ];
  return {
    checker: finalChecker,
    verdict: { kind: 'valid', evidence },
    ...(test?.isSingleUse === true && { isSingleUse: true }),
    ...(noticed !== undefined && { noticesSabotage: noticed !== null }),
  };
}

/** A line after status 0 that names a violation, or that may be one because the check has never had another status; null: there is none. */
function unsureLineOf(last: CommandEnd, test: CheckTest, nodes: readonly string[]): string | null {
  const { first, sabotage, isSingleUse = false } = test;
  const hasStatus = sabotage?.hasStatus === true || isSingleUse || (first !== null && statusOf(first) !== 0);
  return linesOf(last.stdout).find((line) => naming.test(line)) ?? (hasStatus ? null : newLineOf(last, first, nodes));
}

/**
 * A line with which the check failed before the first operation too; null: there is none. If a part of that complaint is gone and another
 * is new, the check has only disliked the empty store.
 */
function ownMistakeOf(lines: readonly string[], first: CommandEnd | null, nodes: readonly string[]): string | null {
  const earlier = first === null || statusOf(first) !== 1 ? [] : linesOf(first.stdout);
  const before = new Set(earlier.map((line) => kindOf(line, nodes)));
  const after = new Set(lines.map((line) => kindOf(line, nodes)));
  const shared = [...before].filter((kind) => after.has(kind)).length;
  if (shared < Math.min(before.size, after.size)) return null;
  return lines.find((line) => before.has(kindOf(line, nodes))) ?? null;
}

function statusOf({ exit }: CommandEnd): number | null {
  return 'code' in exit ? exit.code : null;
}

function kindOf(text: string, nodes: readonly string[]): string {
  return messageWords(withZeros(text), nodes);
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
