import { shellQuoted } from '#foundation';
import type { PastedRequest } from './curl-line.ts';

/**
 * A line for the request that also works in a shell. `shown`: the request with the names of variables in place of some values. They stand
 * between NUL characters, which no argument can contain.
 */
export function lineText(request: PastedRequest, shown: PastedRequest = request): string {
  const { method, origin, target, headers, without = [], login, body } = shown;
  const flags = [
    ...(/[[\]{}]/.test(request.target.replaceAll(/(?<!\\)\{(?:mark|id)\}/g, '')) ? ['-g'] : []),
    ...(/\/\.\.?(?:[/?]|$)/.test(request.target) ? ['--path-as-is'] : []),
  ];
  return [
    ['curl -X', method, ...flags, word(origin + target)].join(' '),
    ...(login === null ? [] : [`-u ${word(login)}`]),
    ...Object.entries(headers).map(([name, value]) => `-H ${word(value === '' ? `${name};` : `${name}: ${value}`)}`),
    ...without.map((name) => `-H ${word(`${name}:`)}`),
    ...(body === null ? [] : [`--data-raw ${word(body)}`]),
  ].join(' \\\n  ');
}

function word(text: string): string {
  const parts = text.split('\0').map((part, at) => (at % 2 === 1 ? `"\${${part}}"` : part && shellQuoted(part)));
  return parts.join('') || "''";
}
