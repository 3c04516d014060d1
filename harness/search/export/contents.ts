/** A group of members, with its purpose. */
export type Content = Readonly<{ name: string; purpose: string }>;

export const pageName = 'README.md';
/** The only name of a group that is no list of paths. */
export const otherFiles = 'the other files in run/';

/** `purpose` of the first pattern that matches a member. A group without a `name` lists its members. */
const groups: readonly Readonly<{ pattern: RegExp; name?: string; purpose: string }>[] = [
  { pattern: /^README\.md$/, purpose: 'the page for the tracker' },
  { pattern: /^run\/report\.html$/, purpose: 'the run in a browser, with its chart, logs and any messages' },
  { pattern: /^run\/violation\.(?:html|svg)$/, purpose: 'the violation, drawn' },
  { pattern: /^run\/summary\.txt$/, purpose: 'all findings and faults' },
  { pattern: /^run\/history\.jsonl$/, purpose: 'all operations of the clients; checks name them by their lines' },
  { pattern: /^run\/nodes\/[^/]+\/node\.log$/, name: 'run/nodes/*/node.log', purpose: 'the logs of the nodes' },
  { pattern: /^run\/messages\.txt$/, purpose: 'messages, disk writes and log lines by time' },
  { pattern: /^run\/packets\.pcapng$/, purpose: 'the packets, for Wireshark' },
  { pattern: /^system\.md$/, purpose: 'how Ballotproof tests this system, what its settings mean, and its known bugs' },
  { pattern: /^run\/project\//, purpose: 'how the nodes start and how clients talk to them' },
  { pattern: /^/, name: otherFiles, purpose: 'the plan and the records for "replay" and "check"' },
];

const namesMax = 4;

/** Says what the members of an archive are. */
export function contentsOf(members: readonly string[]): readonly Content[] {
  const found = Map.groupBy(members, (member) => groups.find(({ pattern }) => pattern.test(member)));
  return groups.flatMap((group) => {
    const names = found.get(group)?.toSorted();
    if (names === undefined) return [];
    const more = names.length > namesMax ? ` and ${names.length - namesMax} more` : '';
    return { name: group.name ?? names.slice(0, namesMax).join(', ') + more, purpose: group.purpose };
  });
}
