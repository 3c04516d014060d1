import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileTextOrNull, orElse } from '#foundation';
import type { StackService } from '#harness/cluster';

const configName = /\.(?:conf|template|cfg)$|(?:^|\/)(?:Caddyfile|conf)$/;
const passes = /\b(?:proxy_pass|fastcgi_pass|uwsgi_pass|reverse_proxy|php_fastcgi|ProxyPass)\b/;
const depthMax = 2;

/** The paths below which the files of a web server pass requests on to other services. */
export function passedPaths({ paths }: StackService): readonly string[] {
  const texts = paths.flatMap((path) => configFiles(path, 0)).map((path) => fileTextOrNull(path) ?? '');
  const config = texts.join('\n').replaceAll(/#.*/g, '');
  const blocks = config.split(/\b(?:location|handle|handle_path|route)\s+|\b(?=ProxyPass\s|reverse_proxy\s+\/)/);
  return blocks.flatMap((block) => (passes.test(block) && /^(?:\^~\s*|\w+\s+)?"?(\/[^\s{*"]*)/.exec(block)?.[1]) || []);
}

function configFiles(path: string, depth: number): readonly string[] {
  const found = orElse(() => statSync(path), null);
  if (found?.isFile() === true) return configName.test(path) ? [path] : [];
  const entries = found?.isDirectory() === true && depth < depthMax ? orElse(() => readdirSync(path), []) : [];
  return entries.toSorted().flatMap((entry) => configFiles(join(path, entry), depth + 1));
}
