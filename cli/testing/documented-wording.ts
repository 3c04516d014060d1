/** Whether some source has these words in a row. */
export type Wording = (words: readonly string[]) => boolean;

/**
 * The parts of a sample output that the sources cannot have printed. A program puts its lines together from pieces, so this finds only three
 * things: a word that no source has, four words in a row of which no source has two together, and seven of which none has three together.
 */
export function strangeWording(sample: string, isKnown: Wording): readonly string[] {
  // Paths and names such as `RestartNode` may come from the tested program.
  const text = sample.replaceAll(/\w*[a-z][A-Z]\w*/g, '…');
  const rows = text.match(/(?<![^\s("])[A-Za-z]+(?: [A-Za-z]+)*(?=[.,:;)"]*(?:\s|$))/g) ?? [];
  return rows.filter((row) =>
    pieces.some(({ among, together }) =>
      sequences(wordsOf(row), among).some((words) => !sequences(words, together).some(isKnown)),
    ),
  );
}

const pieces = [
  { among: 1, together: 1 },
  { among: 4, together: 2 },
  { among: 7, together: 3 },
];

/** Comments do not count, because no program prints them. */
export function wordingOf(sources: readonly string[]): Wording {
  const all = wordsOf(sources.join('\n').replaceAll(/^\s*(?:\/\/|\/?\*).*|\\[nt]/gm, ' '));
  const places = Map.groupBy(all.keys(), (at) => all[at]);
  return (words) => (places.get(words[0]) ?? []).some((at) => words.every((word, step) => all[at + step] === word));
}

function sequences(words: readonly string[], length: number): readonly (readonly string[])[] {
  return words.slice(length - 1).map((_word, at) => words.slice(at, at + length));
}

/** In lower case, and without the `s` that a plural adds. */
function wordsOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replaceAll(/(?<=[a-z]{2})s(?![a-z])/g, '')
      .match(/[a-z]+/g) ?? []
  );
}
