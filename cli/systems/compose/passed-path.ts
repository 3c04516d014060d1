import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileTextOrNull, orElse } from '#foundation';
import type { StackService } from './stack-service.ts';

const configName = /\.(?:conf|template|cfg)$|(?:^|\/)(?:Caddyfile|conf)$/;
const passes = /\b(?:proxy_pass|fastcgi_pass|uwsgi_pass|reverse_proxy|php_fastcgi|ProxyPass)\b/;
const depthMax = 2;

/** The path below which a web server passes requests on to other services. Null: it only serves files. */
export function passedPath({ image, paths }: StackService): string | null {
  if (!/nginx|openresty|caddy|httpd/.test(image)) return '/';
  const texts = paths.flatMap((path) => configFiles(path, 0)).map((path) => fileTextOrNull(path) ?? '');
  const config = texts.join('\n').replaceAll(/#.*/g, '');
  if (!passes.test(config)) return null;
  const blocks = config.split(/\blocation\s+/).filter((block) => passes.test(block));
  const prefixes = blocks.map((block) => /^(?:\^~\s*)?(\/[^\s{]*)/.exec(block)?.[1] ?? '/');
  return prefixes.includes('/') ? '/' : (prefixes[0] ?? '/');
}

function configFiles(path: string, depth: number): readonly string[] {
  const found = orElse(() => statSync(path), null);
  if (found?.isFile() === true) return configName.test(path) ? [path] : [];
  const entries = found?.isDirectory() === true && depth < depthMax ? orElse(() => readdirSync(path), []) : [];
  return entries.toSorted().flatMap((entry) => configFiles(join(path, entry), depth + 1));
}
