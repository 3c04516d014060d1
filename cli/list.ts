import { textTable } from '#foundation';
import { presets } from '#harness/plan';

/** Prints every preset with its description. */
export function listCommand(): number {
  const rows = presets.map(({ name, description }) => [name, description]);
  process.stdout.write(`${textTable(rows).join('\n')}\n`);
  return 0;
}
