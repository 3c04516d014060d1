import type { Op } from '#checker';

/** A value that an operation writes. `key` is null if all clients write to the same object. */
export type Written = Readonly<{ key: string | null; value: unknown }>;

/** The values that an operation may have written. */
export function writtenBy({ f, key, value }: Pick<Op, 'f' | 'key' | 'value'>): readonly Written[] {
  if (f === 'write' || f === 'add' || f === 'enqueue') return [{ key: keyName(key), value }];
  if (f === 'cas' && Array.isArray(value)) return [{ key: keyName(key), value: value[1] }];
  return microsOf(value).flatMap(([micro, list, element]) =>
    micro === 'append' ? [{ key: String(list), value: element }] : [],
  );
}

/** The values that an operation saw. */
export function readBy({ f, key, value }: Pick<Op, 'f' | 'key' | 'value'>): readonly Written[] {
  if (f === 'txn') {
    return microsOf(value).flatMap(([micro, list, elements]) =>
      micro === 'r' && Array.isArray(elements)
        ? elements.map((element) => ({ key: String(list), value: element }))
        : [],
    );
  }
  if (f !== 'read' && f !== 'dequeue' && f !== 'drain') return [];
  return (Array.isArray(value) ? value : [value]).map((element: unknown) => ({ key: keyName(key), value: element }));
}

/** The registers or lists that an operation uses. */
export function keysOf({ key, value }: Pick<Op, 'key' | 'value'>): readonly string[] {
  return key === undefined ? microsOf(value).map(([, list]) => String(list)) : [String(key)];
}

function keyName(key: Op['key']): string | null {
  return key === undefined ? null : String(key);
}

function microsOf(value: unknown): readonly (readonly unknown[])[] {
  if (!Array.isArray(value)) return [];
  return value.filter((micro: unknown) => Array.isArray(micro) && typeof micro[1] === 'string');
}
