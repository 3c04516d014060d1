import { printed } from './formats/printed.ts';
import { endings, type OperationTable } from './operation-table.ts';

/**
 * The column `commit` of a table, from the value that each row has `stated`. Equal numbers get one place. Large numbers are compared exactly.
 * @throws the `refusal` for a value that is no such number. A negative one is refused too, because stores use it for "none".
 */
export function commitPlaces(
  { size, type, call, process }: OperationTable,
  stated: (row: number) => unknown,
  refusal: (text: string) => Error,
): Int32Array {
  const numbers: Readonly<{ row: number; value: number | bigint }>[] = [];
  for (let row = 0; row < size; row += 1) {
    const given = stated(row) ?? null;
    // Many APIs send numbers of 64 bits as texts.
    const value = typeof given === 'string' && /^\d{1,40}$/.test(given) ? BigInt(given) : given;
    if (value === null || endings[type[row] ?? 0] === 'fail') continue;
    if ((typeof value !== 'bigint' && (typeof value !== 'number' || !Number.isFinite(value))) || value < 0)
      throw refusal(
        `is ${printed(value)} for event ${call[row]}, counted from 0, of process ${process[row]}. The order of commits needs an exact number from 0 on, or null if there is none`,
      );
    numbers.push({ row, value });
  }
  numbers.sort((one, other) => Number(one.value > other.value) - Number(one.value < other.value));
  const places = new Int32Array(size).fill(-1);
  let place = 0;
  for (const [at, { row, value }] of numbers.entries()) {
    if (value > (numbers[at - 1]?.value ?? value)) place += 1;
    places[row] = place;
  }
  return places;
}
