/** Follows the value that a branch tests back to a call, and asks whether a failure of that call would send the branch this way. */
import type { Build } from './build.ts';
import type { ControlFlow, Edge } from './control-flow.ts';

/** Whether a value sends the branch this way. For the flags, the value is the difference that was computed. */
type Test = (value: number) => boolean;

/** Functions of libraries that the fault `error` can fail. These return -1 or an error, and the next ones return 0 or false. */
const givesError =
  /^_*(?:libc_)?(?:p?(?:read|write)v?|[fm](?:data)?sync|open(?:at)?|creat|mkdir(?:at)?|rename(?:at2?)?|unlink(?:at)?|remove|f?truncate|(?:posix_)?fallocate|fflush|fclose|uv_fs_\w+)(?:64)?(?:_chk|_2)?$|^(?:os|syscall|bufio|io|io\/ioutil|encoding\/(?:binary|json|gob))\.(?:.*\.)?(?:write|read|f?(?:data)?sync|flush|open|create|mkdir|rename|remove|unlink|f?truncate|fallocate|copy|encode|decode|p(?:read|write))\w*$/i;
const givesNothing = /^_*f(?:open|read|write)(?:64|_chk)?$/;
/** Those of the file streams of C++, and the tests for an error of Go. */
const tellsState = /^_ZNK?St\d+basic_(?:iosI.*(?:nt|cvb|fail|bad|good)Ev$|filebuf|[io]?fstream)|^errors\.(?:Is|As)$/;
/** It stands for a length, or for any other value that is no constant. */
const large = 2 ** 20;
const codes = Array.from({ length: 1200 }, (_, at) => at - 600);
const stepsMax = 500;

/** Returns a function that gives the symbols of the calls whose failure leads along an edge. `*` is a call through a pointer. */
export function failedCalls(flow: ControlFlow, { image, functions }: Build): (edge: Edge) => readonly string[] {
  const own = new Set(functions.flatMap(({ symbol, isOwn }) => (isOwn || image.isGo ? symbol : [])));
  const sites = Map.groupBy(flow.calls, ([, symbol]) => symbol);
  const withCallers = (symbols: readonly string[]): ReadonlySet<string> => {
    const all = new Set(symbols);
    for (const symbol of all)
      for (const [at] of sites.get(symbol) ?? []) {
        const caller = image.functionAt(at);
        if (caller !== null && own.has(caller)) all.add(caller.name);
      }
    return all;
  };
  const ofDisk = [...sites.keys()].filter((name) =>
    [givesError, givesNothing, tellsState].some((one) => one.test(name)),
  );
  const [surely, perhaps] = [withCallers(ofDisk), withCallers([...ofDisk, '*'])];
  const fails = (symbol: string, place: string, holds: Test): boolean => {
    const isBoolean = /^%\w+l$/.test(place);
    if (image.isGo && !isBoolean) return perhaps.has(symbol) && holds(-1) && holds(1) && !holds(0);
    if (givesError.test(symbol)) return !isBoolean && holds(-1);
    if (givesNothing.test(symbol)) return holds(0);
    // Behind a pointer, a boolean or an address mostly comes from a predicate or an allocator.
    if (!surely.has(symbol) && place !== '%eax') return perhaps.has(symbol) && holds(-1) && !holds(0) && !holds(1);
    // Each program has its own small codes for errors.
    return perhaps.has(symbol) && (isBoolean || holds(-1) || (!holds(large) && codes.some(holds)));
  };
  // `isStrict`: runs may have gone this way already, so 0 counts as a success.
  const alongEdge = ({ from: branch, isTaken }: Edge, seen: Set<string>, isStrict = false): readonly string[] => {
    const follow = (address: number, place: string, holds: Test): readonly string[] => {
      if (seen.size > stepsMax || seen.size === seen.add(`${address} ${place}`).size) return [];
      const [edges, isEntry] = [flow.before(address), flow.isEntry(address)];
      // A callback gets the status of its call as an argument.
      if (edges.length === 0) return !image.isGo && /^%e(?:si|dx)$/.test(place) && holds(-1) && !holds(0) ? ['*'] : [];
      return edges.flatMap(({ from: { address: at, text, symbol } }) => {
        const on = (next: string, test = holds): readonly string[] => follow(at, next, test);
        if (isEntry) return place.includes('(') ? [] : on(place);
        if (symbol === '__errno_location' && place === '(%rax)') return '*';
        if (symbol !== null && place.startsWith('%') && !/^runtime\.(?:gcWriteBarrier|duff)/.test(symbol)) {
          if (image.isGo || registerOf(place) === 'a')
            return fails(symbol, place, holds) && !(isStrict && holds(0) && place === '%eax') ? symbol : [];
          return /^(?:b|bp|1[2-5])$/.test(registerOf(place)) ? on(place) : [];
        }
        const [name = '', source = '', target = source] = partsOf(text);
        const constant = source.startsWith('$') ? Number(BigInt.asIntN(32, BigInt(source.slice(1)))) : null;
        if ((place === 'flags' || place === 'bound') && name.startsWith('cmp'))
          return [
            ...on(target, (value) => holds(value - (constant ?? large))),
            ...(constant === null ? on(source, (value) => holds(large - value)) : []),
          ];
        // An optimizer inlines the test of a stream for `badbit | failbit`.
        if (
          place === 'flags' &&
          name.startsWith('test') &&
          constant === 5 &&
          surely.has(image.functionAt(at)?.name ?? '')
        )
          return holds(1) ? '*' : [];
        const isSet =
          place === 'flags'
            ? /^(?:test|add|sub|and|x?or|s[ah][lr]|inc|dec|neg)/.test(name)
            : registerOf(target) === registerOf(place) && !/^(?:cmp|test|push|nop|j|call)/.test(name);
        if (!isSet) return on(place);
        if (name.startsWith('set')) return on('flags', (value) => holds(Number(meets(name.slice(3), value))));
        // A flag such as `failed = 1` stands for the branch before it.
        if (name.startsWith('mov') ? constant !== null : name.startsWith('xor') && source === target)
          return holds(constant ?? 0) ? flow.branchesBefore(at).flatMap((edge) => alongEdge(edge, seen, true)) : [];
        if (name.startsWith('mov')) return on(source);
        if (/^(?:cmov|or)/.test(name)) return [...on(source), ...on(target)];
        if (name === 'lea') {
          const [, offset = '', base] = /^(-?\w*)\((%\w+)\)$/.exec(source) ?? [];
          return base === undefined ? [] : on(base, (value) => holds(value + Number.parseInt(offset || '0', 16)));
        }
        return on(target, (value) => holds(computed(name, value, constant)));
      });
    };
    if (branch.text.startsWith('call')) return surely.has(branch.symbol ?? '') ? [branch.symbol ?? ''] : [];
    const condition = /^j(\w+)/.exec(branch.text)?.[1] ?? '';
    // A `switch` compares its value with the bound of its table.
    if (condition === 'mp') return follow(branch.address, 'bound', () => true);
    return follow(branch.address, 'flags', (value) => meets(condition, value) === isTaken);
  };
  const known = new Map<string, readonly string[]>();
  return (edge) => {
    const key = `${edge.from.address} ${edge.isTaken}`;
    known.set(key, known.get(key) ?? [...new Set(alongEdge(edge, new Set()))]);
    return known.get(key) ?? [];
  };
}

/** The name and the operands. A variable is named by its address. */
function partsOf(text: string): readonly string[] {
  const [, name = '', operands = ''] = /^(\w+) *(\S*)/.exec(text) ?? [];
  return [name, ...operands.replace(/-?\w+\(%rip\)/, `(${/# (\w+)/.exec(text)?.[1]})`).split(/,(?![^(]*\))/)];
}

/** The same for all widths of a register. Any other operand stays as it is. */
function registerOf(operand: string): string {
  return /^%[er]?([a-d](?=[xl]$)|[sd]i|[sb]p|\d+)/.exec(operand)?.[1] ?? operand;
}

/** Unsigned conditions count as signed, because a short write is a failure too. */
function meets(condition: string, difference: number): boolean {
  if (condition.startsWith('n')) return !meets(condition.slice(1), difference);
  return difference === 0 ? condition.endsWith('e') : (difference < 0 ? /^[lbs]/ : /^[ga]/).test(condition);
}

/** Other arithmetic keeps the sign, which is all that matters. */
function computed(name: string, value: number, constant: number | null): number {
  if (/^(?:neg|not)/.test(name)) return name.startsWith('neg') ? -value : ~value;
  if (constant === null) return value;
  if (/^(?:add|sub)/.test(name)) return value + (name.startsWith('add') ? constant : -constant);
  if (name.startsWith('shr') && constant % 32 === 31) return Number(value < 0);
  return name.startsWith('xor') ? value ^ constant : value;
}
