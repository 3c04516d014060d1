/** HotSpot describes its own structures in tables, for debuggers and profilers. So no offset in them is fixed here. */
import { perRun } from '#foundation';
import type { RemoteMemory } from '#simulator/tracer';
import type { JvmLibrary } from './jvm-library.ts';

/** By `Type::field`: its offset, or for a static field its address in the library. By `Type`: its size. */
export type VmStructs = ReadonlyMap<string, number>;

const rowsMax = 10_000;
const byFile = perRun(() => new Map<string, VmStructs>());

export function vmStructs({ file, base, addressOf }: JvmLibrary, memory: RemoteMemory): VmStructs {
  const known = byFile().get(file);
  if (known !== undefined) return known;
  const variable = (name: string): number => memory.readWord(addressOf(`gHotSpotVM${name}`));
  const structs = new Map<string, number>();
  const readTable = (kind: string, add: (column: (name: string) => number) => void): void => {
    const stride = variable(`${kind}EntryArrayStride`);
    const offsets = new Map<string, number>();
    for (let row = 0, at = variable(`${kind}s`); row < rowsMax; row++, at += stride) {
      const bytes = memory.read(at, stride + 8);
      const column = (name: string): number => {
        offsets.set(name, offsets.get(name) ?? variable(`${kind}Entry${name}Offset`));
        return bytes.readUIntLE(offsets.get(name) ?? 0, 6);
      };
      if (column('TypeName') === 0) return;
      add(column);
    }
  };
  readTable('Struct', (column) => {
    const name = `${memory.readText(column('TypeName'))}::${memory.readText(column('FieldName'))}`;
    structs.set(name, column('Address') === 0 ? column('Offset') : column('Address') - base);
  });
  readTable('Type', (column) => void structs.set(memory.readText(column('TypeName')), column('Size')));
  byFile().set(file, structs);
  return structs;
}
