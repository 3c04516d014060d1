/**
 * Which breakpoints tell that a line has run. An optimizer computes values before their branch, shares equal code between lines, and leaves
 * some lines no code at all. So reaching an instruction of a line is no proof.
 */

import { hasEffect } from './code-traits.ts';
import type { Instruction } from './instructions.ts';
import { rootOf, type Statement, withInner } from './statements.ts';

/** From the least to the most that runs can show. `partly`: the line has branches, and some of its code never ran. */
export const lineStates = ['untested', 'unknown', 'partly', 'ran'] as const;

export type LineState = (typeof lineStates)[number];

/** It holds if an address of each of its lists was reached. */
type Proof = readonly (readonly number[])[];

export type LineSigns = Readonly<{
  /** Each shows that the whole line ran. */
  whole: readonly Proof[];
  /** Each shows that a part of it ran. */
  part: readonly Proof[];
  /** It cannot run without one of these addresses. Empty: none are known. */
  needed: readonly number[];
}>;

export type LineInstruction = Instruction &
  Readonly<{
    /** The function of the source, and the address of the compiled one. */
    owner: string;
    host: number;
    /** False: it belongs to a function that is inlined at this line. */
    isDirect: boolean;
    /** Whether it follows a jump or another line. */
    isFirst: boolean;
  }>;

/** The code of one source file, by line. `starts`: the addresses at which the line table lets a statement begin. */
export type FileCode = Readonly<{
  instructions(line: number): readonly LineInstruction[];
  starts(line: number): readonly number[];
  isOptimized: boolean;
  isGo: boolean;
}>;

export const noSigns: LineSigns = { whole: [], part: [], needed: [] };

/** So many later statements can vouch for one. Each costs breakpoints. */
const witnessesMax = 3;
/** Control can arrive here without passing the statement before. */
const entrance = /^(?:#|case\b|\w+ :(?! [:=]))/;
const control = /\b(?:if|else|for|while|do|switch|select|case|default|return|goto|break|continue|throw|catch)\b/;

export function lineSigns(line: number, statement: Statement, code: FileCode): LineSigns {
  const { shape, lines } = statement;
  const needed = neededFor(statement, code);
  const hasClosure = statement.parent !== null && /(?:\bfunc \(|[=(,] \[).*\{ .+ \}/.test(shape);
  const hasBody = /^(?!\} while).*\b(?:if|else|for|while|switch)\b.*[;}]$/.test(shape);
  if (!hasClosure && !hasBody && !/^(?!assert\b).*(?:& &|\| \||\?)/.test(shape))
    return { whole: proofsOf(statement, code), part: [], needed };
  const own = (code.instructions(line).length > 0 ? [line] : lines).flatMap(code.instructions);
  const pieces = code.isOptimized ? own.filter(isBranchOrCall) : own.filter(({ isFirst }) => isFirst);
  // The body may have become a conditional move, or share the code of another line.
  if (code.isOptimized && (hasBody || shape.includes('?')) && !callsInBody(shape, pieces))
    return { ...noSigns, needed };
  const part = proofsOf(statement, code);
  const copies = [...Map.groupBy(pieces, ({ host }) => hasClosure || host).values()];
  if (copies.length === 0 || (hasClosure && new Set(pieces.map(({ host }) => host)).size < 2))
    return { ...noSigns, needed };
  const whole = copies.flatMap((copy) => part.map((proof) => [...proof, ...copy.map(({ address }) => [address])]));
  return { whole, part, needed };
}

export function lineState({ whole, part, needed }: LineSigns, reached: Pick<ReadonlySet<number>, 'has'>): LineState {
  const hasAny = (addresses: readonly number[]): boolean => addresses.some((address) => reached.has(address));
  if (whole.some((proof) => proof.every(hasAny))) return 'ran';
  if (part.some((proof) => proof.every(hasAny))) return 'partly';
  return needed.length === 0 || hasAny(needed) ? 'unknown' : 'untested';
}

export function addressesOf({ whole, part, needed }: LineSigns): readonly number[] {
  return [...whole.flat(2), ...part.flat(2), ...needed];
}

/** The addresses that a run has yet to reach for the line. None if it ran, or may have. */
export function goalsOf(signs: LineSigns, reached: ReadonlySet<number>): readonly number[] {
  const state = lineState(signs, reached);
  if (state !== 'partly') return state === 'untested' ? signs.needed : [];
  const begun = new Set(signs.part.flat(2));
  return signs.whole.flat(2).filter((address) => !begun.has(address) || signs.needed.includes(address));
}

/** Each shows that the statement has begun. Its neighbors can vouch for it. */
function proofsOf(statement: Statement, code: FileCode): readonly Proof[] {
  const own = ownProofs(statement, code);
  if (own.length > 0 && !code.isOptimized) return own;
  const { parent, shape, children } = statement;
  const { earlier, later } = neighborsOf(statement);
  const isOptional = /^(?:\}|else\b|catch\b|case\b)/.test(shape);
  const inner = until(children, entrance);
  const witnesses = [...(isOptional ? [] : later), ...inner].flatMap((one) => ownProofs(one, code));
  const straight = isOptional ? [] : until(earlier, control);
  const traces = tracesOf(statement, code);
  // A call before it may not return, so some of its own code has to be reached too.
  const led = straight.flatMap((one) => ownProofs(one, code)).map((proof) => [...proof, traces]);
  const opensFunction = statement.isFunction || (parent?.isFunction === true && parent.children[0] === statement);
  const starts = statement.lines.flatMap(code.starts);
  return [
    ...own,
    ...witnesses.slice(0, witnessesMax),
    ...(own.length > 0 ? [] : opensFunction ? [[starts]] : led.slice(0, 1)),
  ];
}

function ownProofs(statement: Statement, code: FileCode): readonly Proof[] {
  // The code of a closing brace serves all ways out of the block.
  if (!/\w/.test(statement.shape)) return [];
  const proof = code.isOptimized
    ? [effectsOf(statement, code), statement.lines.flatMap(code.starts)]
    : [tracesOf(statement, code)];
  return proof.some(({ length }) => length === 0) || mayBeShared(statement, code) ? [] : [proof];
}

/** Whether an equal statement of its function has lost code, which this one may now run for both. */
function mayBeShared(statement: Statement, code: FileCode): boolean {
  if (!code.isOptimized || code.isGo) return false;
  return withInner(rootOf(statement)).some(
    (other) => other !== statement && other.shape === statement.shape && effectsOf(other, code).length === 0,
  );
}

function neededFor(statement: Statement, code: FileCode): readonly number[] {
  const { earlier, later } = neighborsOf(statement);
  const { parent, shape } = statement;
  const next = control.test(shape) ? [] : until(later, control);
  for (const one of [statement, ...next.slice(0, witnessesMax), ...until(earlier, control)]) {
    const [effects, starts] = ownProofs(one, code)[0] ?? [];
    // Go marks each piece of a line as a start, also one that it has moved.
    if (effects !== undefined)
      return code.isGo && one === statement ? effects : [...effects, ...(code.isGo ? [] : (starts ?? []))];
  }
  if (parent === null)
    return withInner(statement)
      .map((one) => tracesOf(one, code))
      .filter(({ length }) => length > 0)
      .slice(0, witnessesMax)
      .flat();
  return [...tracesOf(statement, code), ...neededFor(parent, code)];
}

/** The statements of its block that control passes before and after it, the nearest first. */
function neighborsOf(statement: Statement): Readonly<Record<'earlier' | 'later', readonly Statement[]>> {
  const all = statement.parent?.children ?? [statement];
  const at = all.indexOf(statement);
  return {
    earlier: entrance.test(statement.shape) ? [] : until(all.slice(0, at).toReversed(), entrance),
    later: until(all.slice(at + 1, at + 1 + 4 * witnessesMax), entrance),
  };
}

function until(statements: readonly Statement[], end: RegExp): readonly Statement[] {
  const at = statements.findIndex(({ shape }) => end.test(shape));
  return at < 0 ? statements : statements.slice(0, at);
}

/** An address in each piece of its code. */
function tracesOf({ lines }: Statement, code: FileCode): readonly number[] {
  const firsts = lines.flatMap(code.instructions).filter(({ isFirst }) => isFirst);
  return [...lines.flatMap(code.starts), ...firsts.map(({ address }) => address)];
}

/** Its instructions that no compiler runs in vain. Only Go gives each `return` its own. */
function effectsOf({ lines }: Statement, code: FileCode): readonly number[] {
  return lines.flatMap(code.instructions).flatMap((one) => {
    const [form = ''] = one.forms;
    return (hasEffect(one) && !form.startsWith('jmp {')) || (code.isGo && form.startsWith('ret')) ? one.address : [];
  });
}

/** Without the checks that the compiler adds. */
function isBranchOrCall({ forms: [form = ''], isDirect }: LineInstruction): boolean {
  return isDirect && /^(?:call|j)/.test(form) && !/^jmp \{|<(?:runtime\.|_Unwind|__stack_chk|__\w+san_)/.test(form);
}

/** Whether the body after a condition begins with a call that is among the instructions. */
function callsInBody(shape: string, instructions: readonly LineInstruction[]): boolean {
  const [, name] = /^.*(?:\)|\belse) (?:\{ )?(?:return )?(\w+) \(/.exec(shape) ?? [];
  const isOnly = shape.split(' ').filter((token) => token === name).length === 1;
  return isOnly && instructions.some(({ forms: [form = ''] }) => form.endsWith(`<${name}>`));
}
