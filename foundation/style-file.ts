import { readFileSync } from 'node:fs';

/** The text of style.css. In the bundles, `dev/scripts/bundle.mjs` replaces this module by one that contains the text. */
export function styleFile(): string {
  return readFileSync(new URL('./style.css', import.meta.url), 'utf8');
}
