import { type Content, markup } from './markup.ts';
import { withShortNames } from './short-names.ts';

/** For a heading that has short names: the sentence with its whole names, folded. Null: the heading has lost nothing. */
export function wholeSentence(sentence: string): Content {
  if (withShortNames(sentence) === sentence) return null;
  return markup`<details><summary class="faint">With whole names</summary><p>${sentence}</p></details>`;
}
