import { orElse } from '#foundation';
import { type Attribute, NewConstants, poolCountAt, readClass, sized, words } from './class-file.ts';
import { lineTraits } from './line-traits.ts';
import { type MethodCode, makesCalls, readCode, withInserted } from './method-code.ts';
import { isAdded, methodName } from './own-code.ts';
import { bankSize, probeCalls } from './probe-class.ts';
import { type SourceLine, sourceMap } from './source-map.ts';
import { sourceStatements } from './source-statements.ts';

export type WovenMethod = Readonly<{
  name: string;
  /** Its name in the class file, and its descriptor. */
  signature: string;
  /** The id of the probe at its entry. Those of its other lines follow. */
  address: number;
  /** The line of each of its probes; null: it has none. */
  probes: readonly (SourceLine | null)[];
  /** Of the instructions of all methods with its name, without probes. They are one place, whichever of them a run reaches first. */
  size: number;
  /** Whether a fault at its entry is hardly worth a try, as in a getter. */
  isMinor: boolean;
  /** The `SITE` traits of each probe. */
  traits(): readonly number[];
  /** `at`: an offset in its new instructions. */
  lineAt(at: number): SourceLine | null;
}>;

/** Its probes have the ids from the first one that was asked for to before `end`. */
export type WovenClass = Readonly<{ name: string; bytes: Buffer; methods: readonly WovenMethod[]; end: number }>;

const accessorBytesMax = 16;
const minorNames = /^(?:<clinit>|toString|hashCode|equals|canEqual|product[A-Z]\w+)$/;
/** What the compilers of protocol buffers have written. */
const ofProtobuf = /com\/google\/protobuf\//;

/**
 * Puts a probe at the entry of each method of the source, and at each of its lines. A method that would get too long stays as it is.
 * @throws RangeError if the class is damaged, or its probes do not fit into the bank of `first`
 */
export function weaveClass(original: Buffer, first: number): WovenClass {
  const file = readClass(original);
  const sourceOf = sourceMap(file);
  const constants = new NewConstants(file.pool.count);
  const bank = Math.floor(first / bankSize);
  const call = probeCalls(constants, bank);
  const nameOf = ({ start }: Attribute, bytes: Buffer): Buffer => bytes.subarray(start, start + 2);
  const parts = [original.subarray(0, poolCountAt), words(constants.count)];
  parts.push(original.subarray(poolCountAt + 2, file.pool.end), ...constants.parts);
  const methods: WovenMethod[] = [];
  let [copied, address] = [file.pool.end, first];
  const codes = file.methods.map(({ code }) => (code === undefined ? null : readCode(code, file.text)));
  const hasLines = codes.some((code) => code !== null && code.lines.length > 0);
  for (const [place, method] of file.methods.entries()) {
    const { name, descriptor, code: attribute } = method;
    const code = codes[place] ?? null;
    if (attribute === undefined || code === null || isAdded(file, method, code, hasLines)) continue;
    const [entry, ...others] = probedLines(code, sourceOf);
    const inserted = new Map(others.map(({ at }, index) => [at, call(address + 1 + index)]));
    const woven = orElse(() => withInserted(code, call(address), inserted, (one) => nameOf(one, attribute.body)), null);
    if (woven === null) continue;
    const { body, lines } = woven;
    parts.push(original.subarray(copied, attribute.start + 2), sized(body));
    const size = code.instructions.length;
    let traits: readonly number[] | undefined;
    methods.push({
      name: methodName(file.name, name),
      signature: name + descriptor,
      address,
      probes: [entry?.source ?? null, ...others.map(({ source }) => source)],
      size,
      isMinor:
        minorNames.test(name) || ofProtobuf.test(file.superName) || (size <= accessorBytesMax && !makesCalls(code)),
      traits: () => (traits ??= orElse(() => lineTraits(file, method, code, [0, ...others.map(({ at }) => at)]), [])),
      lineAt: (offset) => {
        const line = lines.findLast(({ at }) => at <= offset)?.line;
        return line === undefined ? null : sourceOf(line);
      },
    });
    [copied, address] = [attribute.end, address + 1 + others.length];
  }
  if (address > (bank + 1) * bankSize) throw new RangeError('the probes of a class do not fit into their bank');
  const byName = Map.groupBy(methods, ({ name }) => name);
  const sizeOf = (name: string): number => byName.get(name)?.reduce((sum, { size }) => sum + size, 0) ?? 0;
  const bytes = Buffer.concat([...parts, original.subarray(copied)]);
  return { name: file.name, bytes, methods: methods.map((one) => ({ ...one, size: sizeOf(one.name) })), end: address };
}

/** The entry comes first. */
function probedLines(
  code: MethodCode,
  sourceOf: (line: number) => SourceLine | null,
): readonly Readonly<{ at: number; source: SourceLine | null }>[] {
  const all = sourceStatements(code).map(({ at, line }) => ({ at, source: sourceOf(line) }));
  const entry = all[0]?.at === 0 ? all[0] : { at: 0, source: null };
  return [entry, ...all.filter(({ at, source }) => at > 0 && source !== null)];
}
