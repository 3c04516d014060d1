import { readFileSync } from 'node:fs';
import module from 'node:module';
import { moduleUrl } from '#foundation';

const scripts = new Map<string, string>();

/** A script of the page, as browsers run it. */
export function browserScript(name: 'chart' | 'logs' | 'messages'): string {
  const known = scripts.get(name);
  if (known !== undefined) return known;
  const url = {
    chart: moduleUrl('harness/report/page/browser.ts'),
    logs: moduleUrl('harness/report/page/log-browser.ts'),
    messages: moduleUrl('harness/report/page/message-browser.ts'),
  }[name];
  const source = readFileSync(url, 'utf8');
  // The package ships JavaScript, and runs on Node versions that lack this function.
  const script = url.pathname.endsWith('.ts') ? module.stripTypeScriptTypes(source) : source;
  scripts.set(name, script);
  return script;
}
