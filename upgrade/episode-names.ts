/** The episodes that only earlier releases had, each with the nearest of today's. */
const formerNames: ReadonlyMap<string, string> = new Map([
  ['laggard', 'relay'],
  ['pile', 'deposed'],
  ['straggler', 'chase'],
  ['blackout', 'outages'],
  ['relapse', 'outages'],
  ['flicker', 'burst'],
  ['operate', 'burst'],
  ['reshuffle', 'burst'],
  ['stutter', 'burst'],
]);

/** Today's name of a stored episode. */
export function upgradeEpisodeName(name: string): string {
  return formerNames.get(name) ?? name;
}

/** A stored value of `--episodes` with today's names. An entry may go on with its aim, after `@`. */
export function upgradeEpisodeList(list: string): string {
  return list.replaceAll(/(?<=^ *|, *)[a-z]+(?= *(?:[@,]|$))/g, upgradeEpisodeName);
}
