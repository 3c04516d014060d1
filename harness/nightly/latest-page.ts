import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The last of these pages that the store has; null: it has none of them. */
export function latestPage(pages: readonly (string | null)[], store: string): string | null {
  return pages.findLast((page) => page !== null && existsSync(join(store, page))) ?? null;
}
