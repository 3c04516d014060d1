/** The format of class files, as in chapter 4 of the Java Virtual Machine Specification. */

/** `start` and `end` are offsets in the file, and include the name and the length. */
export type Attribute = Readonly<{ name: string; body: Buffer; start: number; end: number }>;

export type Method = Readonly<{ flags: number; name: string; descriptor: string; code: Attribute | undefined }>;

export type ClassFile = Readonly<{
  /** With slashes, such as `org/example/Store$Log`. */
  name: string;
  superName: string;
  /** The number that the next constant would get, and the offset at which it would stand. */
  pool: Readonly<{ count: number; end: number }>;
  fields: readonly Method[];
  methods: readonly Method[];
  attributes: readonly Attribute[];
  /** The text of a constant. */
  text(index: number): string;
  /** The field or method that a constant names. */
  reference(index: number): Readonly<{ owner: string; name: string }>;
}>;

export const ACCESS = {
  private: 0x2,
  static: 0x8,
  synchronized: 0x20,
  volatile: 0x40,
  bridge: 0x40,
  synthetic: 0x1000,
} as const;
export const CONSTANT = { text: 1, long: 5, double: 6, class: 7, field: 9, method: 10, nameAndType: 12 } as const;
export const poolCountAt = 8;

const magic = 0xcafebabe;
/** The bytes after the tag of a constant, by that tag. A text has as many more as it says. */
const constantBytes = [null, 2, null, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, null, null, 3, 2, 4, 4, 2, 2];

/** Reads big-endian numbers one after the other. Each method throws a RangeError at the end of the bytes. */
export class Cursor {
  readonly bytes: Buffer;
  at: number;

  constructor(bytes: Buffer, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  u1(): number {
    return this.bytes.readUInt8(this.at++);
  }

  u2(): number {
    return this.bytes.readUInt16BE((this.at += 2) - 2);
  }

  /** The bytes after a length of four bytes. */
  sized(): Buffer {
    const start = this.at + 4;
    this.at = start + this.bytes.readUInt32BE(this.at);
    if (this.at > this.bytes.length) throw new RangeError('a part of a class is longer than the class');
    return this.bytes.subarray(start, this.at);
  }

  /** The items after a count of two bytes. */
  list<Item>(read: () => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.u2(); left > 0; left--) items.push(read());
    return items;
  }

  attributes(text: ClassFile['text']): Attribute[] {
    return this.list(() => {
      const start = this.at;
      return { start, name: text(this.u2()), body: this.sized(), end: this.at };
    });
  }
}

/** @throws RangeError if it is damaged, or has a kind of constant that we do not know */
export function readClass(bytes: Buffer): ClassFile {
  if (bytes.readUInt32BE(0) !== magic) throw new RangeError('this is no class file');
  const cursor = new Cursor(bytes, poolCountAt);
  const offsets = new Int32Array(cursor.u2());
  for (let index = 1; index < offsets.length; index++) {
    const tag = cursor.u1();
    const size = constantBytes[tag] ?? null;
    if (size === null) throw new RangeError(`a class has a constant of the unknown kind ${tag}`);
    offsets[index] = cursor.at;
    cursor.at += size + (tag === CONSTANT.text ? bytes.readUInt16BE(cursor.at) : 0);
    if (tag === CONSTANT.long || tag === CONSTANT.double) index += 1;
  }
  const pool = { count: offsets.length, end: cursor.at };
  const texts: string[] = [];
  const text = (index: number): string => {
    const at = offsets[index] ?? bytes.length;
    return (texts[index] ??= bytes.toString('utf8', at + 2, at + 2 + bytes.readUInt16BE(at)));
  };
  const className = (index: number): string => (index === 0 ? '' : text(bytes.readUInt16BE(offsets[index] ?? -1)));
  const member = (): Method => ({
    flags: cursor.u2(),
    name: text(cursor.u2()),
    descriptor: text(cursor.u2()),
    code: cursor.attributes(text).find(({ name }) => name === 'Code'),
  });
  cursor.u2(); // the flags of the class
  const [name, superName] = [className(cursor.u2()), className(cursor.u2())];
  cursor.list(() => cursor.u2()); // its interfaces
  const part = (index: number, at: number): number => bytes.readUInt16BE((offsets[index] ?? -1) + at);
  const reference: ClassFile['reference'] = (index) => ({
    owner: className(part(index, 0)),
    name: text(part(part(index, 2), 0)),
  });
  const [fields, methods] = [cursor.list(member), cursor.list(member)];
  return { name, superName, pool, fields, methods, attributes: cursor.attributes(text), text, reference };
}

/** Collects new constants. Each method returns the number of its constant. */
export class NewConstants {
  /** The number of the next one. */
  count: number;
  readonly parts: Buffer[] = [];

  constructor(count: number) {
    this.count = count;
  }

  text(text: string): number {
    return this.#add(CONSTANT.text, Buffer.concat([words(Buffer.byteLength(text)), Buffer.from(text)]));
  }

  class(name: string): number {
    return this.#add(CONSTANT.class, words(this.text(name)));
  }

  member(kind: 'field' | 'method', owner: string, name: string, descriptor: string): number {
    const nameAndType = this.#add(CONSTANT.nameAndType, words(this.text(name), this.text(descriptor)));
    return this.#add(CONSTANT[kind], words(this.class(owner), nameAndType));
  }

  long(value: number): number {
    const index = this.#add(CONSTANT.long, Buffer.from(value.toString(16).padStart(16, '0'), 'hex'));
    this.count += 1;
    return index;
  }

  #add(tag: number, body: Buffer): number {
    this.parts.push(Buffer.of(tag), body);
    return this.count++;
  }
}

/** Numbers of two bytes. @throws RangeError if one is too large */
export function words(...numbers: readonly number[]): Buffer {
  const bytes = Buffer.allocUnsafe(2 * numbers.length);
  for (const [index, number] of numbers.entries()) bytes.writeUInt16BE(number, 2 * index);
  return bytes;
}

/** The parts after their length, as `Cursor.sized` reads them. */
export function sized(...parts: readonly Buffer[]): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), ...parts]);
  bytes.writeUInt32BE(bytes.length - 4);
  return bytes;
}
