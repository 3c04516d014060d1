import type { SourceLine } from './source-texts.ts';

/** Whole lines that belong together: a simple statement, or the head of a block. */
export type Statement = {
  readonly lines: number[];
  /** The `shape` of those lines. */
  shape: string;
  /** The head of its block. Null: it is outside of functions, or the head of one. */
  readonly parent: Statement | null;
  /** The statements of its own block. */
  readonly children: Statement[];
  isFunction: boolean;
};

/** An open bracket. `head`: of the innermost block in a function. `isBlock` false: the statement goes on inside it. */
type Bracket = Readonly<{ head: Statement | null; isBlock: boolean }>;

/** The statement of each line of a file in C, C++ or Go. It follows the brackets, and expands no macro. */
export function statementsOf(lines: readonly SourceLine[], isGo: boolean): ReadonlyMap<number, Statement> {
  const found = new Map<number, Statement>();
  const open: Bracket[] = [];
  let last: Statement | null = null;
  for (const { line, shape } of lines) {
    const statement: Statement =
      last !== null && (open.at(-1)?.isBlock === false || goesOn(last, shape, isGo))
        ? last
        : begun(!isGo && last?.parent && /^(?!#).*(?:\)|\belse|\bdo)$/.test(last.shape) ? last : headOf(open, shape));
    statement.lines.push(line);
    for (const token of shape.split(' ')) {
      if (!statement.shape.startsWith('#')) takeBracket(token, statement, open, isGo);
      statement.shape += statement.shape === '' ? token : ` ${token}`;
    }
    found.set(line, statement);
    last = statement;
  }
  return found;
}

/** The head of the outermost function around it, or else the statement itself. */
export function rootOf(statement: Statement): Statement {
  return statement.parent === null ? statement : rootOf(statement.parent);
}

/** The statement, and all in its block. */
export function withInner(statement: Statement): readonly Statement[] {
  return [statement, ...statement.children.flatMap(withInner)];
}

function begun(parent: Statement | null): Statement {
  const statement = { lines: [], shape: '', parent, children: [], isFunction: false };
  parent?.children.push(statement);
  return statement;
}

/** A brace alone belongs to the block that it closes, and `} else {` to the one around that. */
function headOf(open: readonly Bracket[], shape: string): Statement | null {
  return open.at(shape.startsWith('} ') ? -2 : -1)?.head ?? null;
}

function goesOn({ shape, parent }: Statement, next: string, isGo: boolean): boolean {
  if (isGo) return /[-+*/,.&|=<>]$/.test(shape) && !/(?:\+ \+|- -)$/.test(shape);
  if (shape.startsWith('#')) return shape.endsWith('\\');
  if (next.startsWith('#') || /[;{}]$|^[^?]*:$/.test(shape)) return false;
  return parent === null || /^[{.?:|&<]/.test(next) || !/(?:\)|\belse|\bdo)$/.test(shape);
}

function takeBracket(token: string, statement: Statement, open: Bracket[], isGo: boolean): void {
  if (/^[)\]}]$/.test(token)) open.pop();
  if (!/^[([{]$/.test(token)) return;
  const { head = null, isBlock: isInBlock = true } = open.at(-1) ?? {};
  const before = statement.shape.slice(-1000);
  const isBlock =
    token === '{' &&
    (isGo
      ? /^$|\b(?:if|else|for|switch|select|func)\b/.test(before)
      : !/(?:[=,(]|\breturn)$/.test(before) && (isInBlock || /[)\]]$/.test(before)));
  if (isBlock && head === null && before.includes(')')) statement.isFunction = true;
  open.push({ isBlock, head: isBlock && (head !== null || statement.isFunction) ? statement : head });
}
