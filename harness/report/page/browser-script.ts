import { readFileSync } from 'node:fs';
import module from 'node:module';
import { moduleUrl } from '#foundation';

let script: string | null = null;

/** The script of the page, as browsers run it. */
export function browserScript(): string {
  if (script !== null) return script;
  const url = moduleUrl('harness/report/page/browser.ts');
  const source = readFileSync(url, 'utf8');
  // The package ships JavaScript, and runs on Node versions that lack this function.
  script = url.pathname.endsWith('.ts') ? module.stripTypeScriptTypes(source) : source;
  return script;
}
