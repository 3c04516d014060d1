/**
 * A sentence for a screen, with each function named by its type and its own name alone. It loses namespaces, packages and the arguments of
 * templates. Files, pages and JSON keep the whole names, and so do commands.
 */
export function withShortNames(sentence: string): string {
  return sentence
    .replaceAll(/ \[with .*?\](?=:|$| )/g, '')
    .replaceAll(/(?<![\w:])(?:\w+::)+(?=\w+(?:<[^()]*>)?::[\w~])/g, '')
    .replaceAll(/(?<![\w./-])(?:[a-z]\w*\.){2,}(?=[A-Z])/g, '')
    .replaceAll(/(?<![\w./:-])[a-z]+\.[a-z]+\/(?:[\w.-]+\/)*(?=[\w-]+\.[\w(])/g, '');
}
