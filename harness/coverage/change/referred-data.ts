/** Describes the data that an instruction refers to by its name or its content, because its address differs in each build. */
import { createHash } from 'node:crypto';
import type { ProgramImage } from './program-image.ts';

/** `loaded`: the bytes that the instruction reads; null: it only takes the address. `goSize` asks the instructions around it. */
export type DataUse = Readonly<{ loaded: number | null; goSize(): number }>;

/** Stands for `__FILE__`, which depends on the folder of the build. */
export const sourceFile = 'source';

const bytesMax = 2 ** 16;
/** The offsets in Go's `_type`. */
const goType = { pointerBytes: 8, hash: 16, align: 21, fieldAlign: 22, kind: 23 } as const;
/** A loop may begin so many bytes before its array, or end so many after it. */
const besideArray = [1, 8, 32] as const;

/** Returns several descriptions if the address may belong to one of several variables. */
export function referredData(image: ProgramImage, address: number, use: DataUse): readonly string[] {
  const isConstant = image.constant(address, 1).length > 0;
  if (isConstant && image.isGo) return [goConstant(image, address, use)];
  const isNamed = image.variableAt(address) !== null;
  if (isConstant && !isNamed)
    return [use.loaded === null ? cString(image, address) : content(image, address, use.loaded)];
  const distances = image.isGo || isConstant || use.loaded !== null ? [] : besideArray.flatMap((far) => [-far, far]);
  const variables = new Set([0, ...distances].flatMap((far) => image.variableAt(address + far) ?? []));
  const described = Array.from(variables, ({ name, address: start, size }) => {
    const value = isConstant ? content(image, address, use.loaded ?? start + size - address) : '';
    return `${image.stableName(name)}+${address - start}=${value}`;
  });
  return isNamed ? described : [...described, 'data'];
}

/** The size of the Go type that is described at an address; null: none is. */
export function goTypeSize(image: ProgramImage, address: number): number | null {
  const bytes = image.constant(address, goType.kind + 1);
  const [size, align = 0] = [image.word(address), bytes[goType.align]];
  const isType =
    [1, 2, 4, 8].includes(align) &&
    align === bytes[goType.fieldAlign] &&
    bytes[goType.kind] !== 0 &&
    size < 2 ** 32 &&
    image.word(address + goType.pointerBytes) <= size;
  return isType ? size : null;
}

function goConstant(image: ProgramImage, address: number, { loaded, goSize }: DataUse): string {
  if (loaded !== null) return content(image, address, loaded);
  if (goTypeSize(image, address) !== null) return goTypeName(image, address);
  const target = image.pointer(address);
  if (target === null) return content(image, address, goSize());
  // A table of methods begins with two types. Otherwise it is a string, or a function as a value.
  return content(image, address, goTypeSize(image, target) === null ? 8 : 16);
}

function goTypeName(image: ProgramImage, address: number): string {
  return `type:${image.constant(address + goType.hash, 4).toString('hex')}`;
}

/** Each pointer in it counts as the thing that it points to. */
function content(image: ProgramImage, address: number, size: number): string {
  const bytes = Buffer.from(image.constant(address, Math.min(size, bytesMax)));
  const targets: string[] = [];
  for (let at = -address & 7; at + 8 <= bytes.length; at += 8) {
    const target = image.pointer(address + at);
    if (target === null) continue;
    bytes.fill(0, at, at + 8);
    targets.push(pointedTo(image, target, image.word(address + at + 8)));
  }
  return digest(bytes, targets.join());
}

/** `next`: the word after the pointer, which is the length of a string in Go. */
function pointedTo(image: ProgramImage, target: number, next: number): string {
  const symbol = image.functionAt(target) ?? (image.isGo ? null : image.variableAt(target));
  if (symbol !== null) return image.stableName(symbol.name);
  if (!image.isGo) return cString(image, target);
  if (goTypeSize(image, target) !== null) return goTypeName(image, target);
  return next < bytesMax && image.pointer(target) === null ? digest(image.constant(target, next)) : '';
}

function cString(image: ProgramImage, address: number): string {
  const bytes = image.constant(address, bytesMax);
  const text = bytes.toString('latin1', 0, Math.max(0, bytes.indexOf(0)));
  const withoutPlaces = text.replaceAll(/(?<![\w./+-])[\w./+-]+\.(?:cc?|[ch]pp|cxx|hh?)\b(?::\d+)?|^<stdin>$/g, '');
  return text !== '' && withoutPlaces === '' ? sourceFile : digest(withoutPlaces);
}

function digest(bytes: Buffer | string, more = ''): string {
  return createHash('sha256').update(bytes).update(more).digest('hex').slice(0, 12);
}
