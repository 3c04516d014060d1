const wordMax = 400;
const textMax = 4000;
const longWord = new RegExp(String.raw`(?<!\S)\S{${wordMax + 1}}\S*`, 'g');

/** A text for people, without the middle of each very long value in it. It says how much is left out. */
export function abridged(text: string): string {
  if (text.length <= wordMax) return text;
  return withoutMiddle(
    text.replaceAll(longWord, (word) => withoutMiddle(word, wordMax, 40)),
    textMax,
    textMax / 4,
  );
}

/** `kept`: the characters that stay at each end. */
function withoutMiddle(text: string, lengthMax: number, kept: number): string {
  if (text.length <= lengthMax) return text;
  return `${text.slice(0, kept)} … (${text.length - 2 * kept} characters left out) … ${text.slice(-kept)}`;
}
