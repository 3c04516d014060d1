import { type Content, markup } from './markup.ts';
import { withShortNames } from './short-names.ts';

/** For a heading that has short names or no stack: the whole sentence, folded. Null: the heading, `shown`, has lost nothing. */
export function wholeSentence(sentence: string, shown: string = withShortNames(sentence)): Content {
  if (shown.includes(sentence)) return null;
  return markup`<details><summary class="faint">The whole message</summary><p>${sentence}</p></details>`;
}
