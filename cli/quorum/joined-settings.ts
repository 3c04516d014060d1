/**
 * Joins the words of a setting that was typed without quotes, such as `N=5 L=3 R=3 F=4`, into one argument. A letter that comes again
 * begins the next setting.
 */
export function withJoinedSettings(args: readonly string[]): string[] {
  const joined: string[] = [];
  let letters = '';
  for (const word of args) {
    const [, option, letter] = /^(--\w+=)?([NLRF])=[^\s./]*$/i.exec(word) ?? [];
    const name = letter?.toUpperCase() ?? '';
    if (letters !== '' && option === undefined && !letters.includes(name)) {
      joined.push(`${joined.pop()} ${word}`);
      letters += name;
      continue;
    }
    const takesSetting = args[0] === 'quorum' || option === '--quorums=' || joined.at(-1) === '--quorums';
    letters = takesSetting ? name : '';
    joined.push(word);
  }
  return joined;
}
