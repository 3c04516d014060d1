/** Rewrites the x86-64 code of a function, as objdump prints it, so that it reads the same wherever the linker has put code and data. */
import { lastAtMost, type ProgramFunction } from '#simulator';
import { architecture } from '#simulator/tracer/architecture';
import type { ProgramImage } from './program-image.ts';
import { goTypeSize, referredData, sourceFile } from './referred-data.ts';

/**
 * Two instructions are the same if they share one of their `forms`. In a form, `<…>` stands for a function or for data, and `{…}` for
 * instructions of the same function.
 */
export type Instruction = Readonly<{ address: number; forms: readonly string[] }>;

type Listing = Readonly<{
  image: ProgramImage;
  within: ProgramFunction;
  addresses: readonly number[];
  texts: readonly string[];
}>;

const { prefixes, padding } = architecture.disassembly;
const directJump = /^((?:j|call)\w*) +(?:0x)?([\da-f]+)(?: <(.*)>)?$/;
const relativeOperand = /-?0x[\da-f]+\(%rip\)(.*?) +# (?:0x)?([\da-f]+)(?: <(.*)>)?$/;
const constantMove = /^(?:mov|push)[lq]? +\$(0x[\da-f]+)(?:,(.*))?$/;
/** The registers of Go's arguments, in their order. */
const goArguments = ['ax', 'bx', 'cx', 'di', 'si', '8', '9', '10', '11'];
/** The distances at which the other arguments of a call are looked for, the likeliest first. */
const nearby = [1, 2, 3, -1, -2, -3, 4, -4, 5, -5, 6, -6, -7, -8, -9, -10];

/** `lines`: the output of objdump for the function. Padding is left out. */
export function instructionsOf(image: ProgramImage, within: ProgramFunction, lines: string): readonly Instruction[] {
  const addresses: number[] = [];
  const texts: string[] = [];
  for (const line of lines.split('\n')) {
    const text = line.slice(line.indexOf('\t') + 1).replace(prefixes, '');
    if (text === '' || padding.test(text)) continue;
    addresses.push(Number.parseInt(line, 16));
    texts.push(text);
  }
  const listing = { image, within, addresses, texts };
  const all = addresses.map((address, at) => ({ address, forms: formsOf(listing, at) }));
  return image.isGo ? all : all.map((one, at) => (isBesideFileName(all, at) ? withLineAs(one, 'line') : one));
}

/** Adds a form for the case that its constant is `__LINE__`. A macro may span a few lines. */
export function atLine(one: Instruction, line: number): Instruction {
  const distance = Number(constantMove.exec(one.forms[0] ?? '')?.[1]) - line;
  return Math.abs(distance) <= 3 ? withLineAs(one, `line${distance}`) : one;
}

function withLineAs({ address, forms }: Instruction, name: string): Instruction {
  return { address, forms: [...forms, (forms[0] ?? '').replace(/\$\w+/, `$<${name}>`)] };
}

/** Whether it passes a constant to a call that also gets `__FILE__`, as `assert` does. */
function isBesideFileName(all: readonly Instruction[], at: number): boolean {
  const textAt = (place: number): string => all[place]?.forms[0] ?? 'ret';
  if (!constantMove.test(textAt(at))) return false;
  return [-1, 1].some((step) => {
    for (let place = at; !/^(?:call|j|ret)/.test(textAt(place)) && Math.abs(place - at) < 12; place += step)
      if (textAt(place).includes(`<${sourceFile}>`)) return true;
    return false;
  });
}

function formsOf(listing: Listing, at: number): readonly string[] {
  const { image, texts } = listing;
  const text = texts[at] ?? '';
  const jump = directJump.exec(text);
  if (jump !== null) return [`${jump[1]} ${codeName(listing, Number.parseInt(jump[2] ?? '', 16), jump[3])}`];
  if (text.includes('%fs:')) return [text.replace(/%fs:-?\w+/, '<thread>')];
  const relative = text.includes('#') ? relativeOperand.exec(text) : null;
  let forms = [text];
  if (relative !== null) {
    const [, rest, target = '', label] = relative;
    const names = namesOf(listing, at, Number.parseInt(target, 16), { label, loaded: loadedBytes(text) });
    forms = names.map((name) => `${text.slice(0, relative.index)}${name}${rest}`);
  }
  if (!image.isFixed || image.isGo) return forms;
  for (const [number] of (forms[0] ?? '').matchAll(/(?<!-)0x[\da-f]{6,8}\b/g)) {
    const address = Number(number);
    const region = image.regionAt(address) ?? image.regionAt(address - 1);
    if (region === null) continue;
    // A large constant may look like an address. A string may change and stay in its place.
    const names = [...namesOf(listing, at, address, { loaded: null }), ...(region.bytes === null ? [number] : [])];
    forms = forms.flatMap((form) => names.map((name) => form.replace(number, () => name)));
  }
  return forms;
}

/** `label`: the name that objdump gives the address. */
function namesOf(
  listing: Listing,
  at: number,
  address: number,
  { label, loaded }: Readonly<{ label?: string | undefined; loaded: number | null }>,
): readonly string[] {
  const { image } = listing;
  const region = image.regionAt(address);
  if (region?.isCode === true || region?.name.startsWith('.got') === true) return [codeName(listing, address, label)];
  const cases = loaded === null ? jumpTable(listing, address) : [];
  if (cases.length > 0) return [cases.join('')];
  return referredData(image, address, { loaded, goSize: () => goSize(listing, at) }).map((name) => `<${name}>`);
}

function codeName({ image, within, addresses }: Listing, address: number, label = ''): string {
  const target = image.functionAt(address);
  if (target === within) return `{${lastAtMost(addresses, address - 1) + 1}}`;
  if (target === null) return `<${/[+-]0x/.test(label) ? 'library' : label.replace(/@.*/, '')}>`;
  const name = image.stableName(target.name);
  return name === image.stableName(within.name) ? '{}' : `<${name}>`;
}

/** The targets of a `switch`. Empty: the address has other data. */
function jumpTable(listing: Listing, table: number): readonly string[] {
  const { image, within } = listing;
  const cases: string[] = [];
  for (;;) {
    const offset = image.constant(table + 4 * cases.length, 4);
    const address = image.pointer(table + 8 * cases.length) ?? (offset.length < 4 ? 0 : table + offset.readInt32LE());
    const target = image.functionAt(address);
    if (target !== within && target?.name !== `${within.name}.cold`) return cases;
    // The next table may follow at once, and its offsets count from another address.
    if (cases.length > 0 && !image.isFixed && !image.isGo && cases.length >= casesMax(listing, table)) return cases;
    cases.push(codeName(listing, address));
  }
}

/** The bound with which the code compares its index before it uses a table; 1: none was found. */
function casesMax({ texts }: Listing, table: number): number {
  const use = texts.findIndex((text) => text.includes(`# ${table.toString(16)}`));
  const jump = texts.findIndex((text, at) => at > use && /^jmp +\*/.test(text));
  const check = texts.slice(Math.max(0, jump - 12), Math.max(0, jump)).findLast((text) => text.startsWith('cmp'));
  return Number(/\$(\w+)/.exec(check ?? '')?.[1] ?? 0) + 1;
}

const widths: readonly (readonly [RegExp, number])[] = [
  [/^(?:mov[sz]b|(?:cmp|test)b|vpbroadcastb)|,%(?:[a-d]l|[sd]il|r\d+b) /, 1],
  [/^(?:mov[sz]w|cmpw|v?pinsrw|vpbroadcastw)|,%(?:[a-d]x|[sd]i|r\d+w) /, 2],
  [/^(?:v?cvtss\w+|\w+(?<!sd2)ss|v?movd|movslq|cmpl|f\w+s|vpbroadcastd) |,%(?:e\w\w|r\d+d) /, 4],
  [/^(?:v?cvtsd\w+|[^p]\w+sd|v?mov(?:q|[hl]p[sd]|ddup)|vpbroadcastq) /, 8],
  [/%[yz]mm/, 32],
  [/%xmm/, 16],
];

function loadedBytes(text: string): number | null {
  return text.startsWith('lea') ? null : (widths.find(([pattern]) => pattern.test(text))?.[1] ?? 8);
}

/** A constant of Go has no end mark. Its length goes to the next argument or the next word, or else its type comes just before it. */
function goSize({ image, texts }: Listing, at: number): number {
  const isBarrier = (text: string): boolean =>
    /^runtime\.gcWriteBarrier(?!\d)/.test(
      image.functionAt(Number.parseInt(directJump.exec(text)?.[2] ?? '0', 16))?.name ?? '',
    );
  // The branch without the write barrier has the same constant, and is nearer to its length.
  if (texts.slice(at + 1, at + 3).some(isBarrier)) return 1;
  const upTo = (limit: RegExp): readonly string[] =>
    nearby.flatMap((far) => {
      const between = texts.slice(Math.max(0, Math.min(at, at + far)), Math.max(at, at + far));
      return between.some((text) => limit.test(text)) ? [] : (texts[at + far] ?? []);
    });
  const around = upTo(/^(?:call|ret|jmp)/);
  const [, register = ''] = /,%r(\w+)/.exec(texts[at] ?? '') ?? [];
  const stored = new RegExp(String.raw`^mov +%r${register},(\w*)(\(.*\))$`);
  const [, offset, base] = stored.exec(texts[at + 1] ?? '') ?? [];
  const next = goArguments.find((_, place) => goArguments[place - 1] === register);
  const places = base === undefined ? [`%e${next}`, `%r${next}d`] : [`0x${(Number(offset) + 8).toString(16)}${base}`];
  const length = around.map((text) => constantMove.exec(text)).find((move) => places.includes(move?.[2] ?? ''));
  if (length) return Number(length[1]);
  const [size] = [texts[at - 1], texts[at - 2]].flatMap(
    (text = '') => goTypeSize(image, Number.parseInt(relativeOperand.exec(text)?.[2] ?? '0', 16)) ?? [],
  );
  // Too many bytes would include the next string, which may be another one in each build.
  const numbers = (some: readonly string[]): readonly number[] =>
    some.flatMap((text) => /^(?:mov|cmp)q? +\$(0x[1-9a-f]\w{0,2}),/.exec(text)?.[1] ?? []).map(Number);
  const isTable = around.some(
    (text) => text.startsWith('movz') && new RegExp(String.raw`\(.*%r${register},`).test(text),
  );
  const lengths = [upTo(/^(?:call|ret|j)/), around].map(numbers).find((all) => all.length > 0 && !isTable);
  return size ?? Math.min(...(lengths ?? [1]));
}
