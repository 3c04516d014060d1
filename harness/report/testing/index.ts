/** The names that only the tests of other parts need. */

export { failedCheck } from '../cause/failed-check.ts';
export { verdictSentence } from '../cause/verdict-sentence.ts';
export { orderOf, withExitWords } from './from-sentences.ts';
