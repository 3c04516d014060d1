import { type Content, markup } from './markup.ts';

/** A command to copy from a page, with its label. Null: there is no command. */
export function commandBox(label: string, command: string | null | undefined): Content {
  return typeof command === 'string'
    ? markup`<p class="command"><span>${label}</span><code>${command}</code></p>`
    : null;
}
