import { functionName } from '#simulator';
import { architecture } from '#simulator/tracer/architecture';
import type { Build } from './build.ts';

/** An instruction, as objdump prints it. `previous`: the one that runs on into it. `symbol`: the function that it calls, `*` for a pointer. */
export type Step = Readonly<{ address: number; text: string; previous: Step | null; symbol: string | null }>;

/** One way out of a branch. A call is a branch too if it can throw. */
export type Edge = Readonly<{ from: Step; isTaken: boolean }>;

const { prefixes, padding } = architecture.disassembly;
const transfer = /^ *(\w+):\t(?:bnd |notrack )?(call|j)\w* +(?:(?:0x)?([\da-f]+)\b)?(?:.*<(\w+)@)?/gm;
const neverReturns =
  /^_*(?:[eE]xit|abort|errx?|assert_fail|stack_chk_fail|cxa_(?:re)?throw|Unwind_Resume|ZSt\d+__throw\w+)$|^runtime\.(?:go)?panic/i;

/** The jumps and calls of a build for x86-64, to be followed backwards. Addresses are those of the file. */
export class ControlFlow {
  /** By the address of each call, also of one that is a jump to another function. */
  readonly calls: Map<number, string> = new Map();
  readonly #build: Build;
  /** The jumps and calls, by their target. */
  readonly #sources = new Map<number, number[]>();
  readonly #functions = new Map<number, ReadonlyMap<number, Step>>();
  readonly #endless = new Set<string>();

  constructor(build: Build) {
    this.#build = build;
    for (const { symbol } of build.functions) {
      const listing = build.listing(symbol.address);
      if (!/\b(?:ret|jmp)/.test(listing)) this.#endless.add(symbol.name);
      for (const [, at = '', kind, hex = '', imported] of listing.matchAll(transfer)) {
        const [from, to] = [Number.parseInt(at, 16), Number.parseInt(hex, 16)];
        if (hex !== '') (this.#sources.get(to) ?? this.#sources.set(to, []).get(to))?.push(from);
        const callee = hex === '' ? null : build.image.functionAt(to);
        if (kind === 'call' || imported !== undefined || (callee !== symbol && callee?.address === to))
          this.calls.set(from, imported ?? callee?.name ?? '*');
      }
    }
  }

  /** The name that places give to the compiled function at an address. */
  hostOf(address: number): string {
    const { image } = this.#build;
    return functionName(image.functionAt(address)?.name ?? '', image.isGo);
  }

  /** The instructions that can run just before one. Before the entry of a function, those are the calls of it. */
  before(address: number): readonly Edge[] {
    const { previous = null, text = '' } = this.#stepsAround(address).get(address) ?? {};
    const jumps = (this.#sources.get(address) ?? []).flatMap((at) => this.#stepsAround(at).get(at) ?? []);
    if (previous === null && jumps.length === 0 && text !== '' && !this.isEntry(address)) {
      // Only the table of a `switch` or an exception leads here.
      const all = [...this.#stepsAround(address).values()];
      const tables = all.filter((one) => /^jmp +\*/.test(one.text));
      jumps.push(...(tables.length > 0 || this.#build.image.isGo ? tables : all.filter(({ symbol }) => symbol)));
    }
    return [
      ...(previous ? [{ from: previous, isTaken: false }] : []),
      ...jumps.map((from) => ({ from, isTaken: true })),
    ];
  }

  /** The last branch on each way to an address. */
  branchesBefore(address: number): readonly Edge[] {
    const [passed, found]: [Set<number>, Edge[]] = [new Set([address]), []];
    for (const at of passed)
      for (const edge of this.before(at)) {
        const throws = edge.isTaken && edge.from.text.startsWith('call') && !this.isEntry(at);
        if (throws || /^j(?!mp +\w)/.test(edge.from.text)) found.push(edge);
        else passed.add(edge.from.address);
      }
    return found;
  }

  isEntry(address: number): boolean {
    return this.#build.image.functionAt(address)?.address === address;
  }

  #stepsAround(inside: number): ReadonlyMap<number, Step> {
    const start = this.#build.image.functionAt(inside)?.address ?? 0;
    const known = this.#functions.get(start);
    if (known !== undefined) return known;
    const steps = new Map<number, Step>();
    let previous: Step | null = null;
    for (const line of this.#build.listing(start).split('\n')) {
      const [address, text] = [Number.parseInt(line, 16), line.slice(line.indexOf('\t') + 1).replace(prefixes, '')];
      if (previous === null && address !== start && padding.test(text) && !this.#sources.has(address)) continue;
      const step: Step = { address, text, previous, symbol: this.calls.get(address) ?? null };
      const callee = text.startsWith('call') ? (step.symbol ?? '') : '';
      previous =
        /^(?:jmp|ret|ud2|hlt)/.test(text) || neverReturns.test(callee) || this.#endless.has(callee) ? null : step;
      steps.set(address, step);
    }
    this.#functions.set(start, steps);
    return steps;
  }
}
