import type { StopNote } from '#interfaces';

/** The first note of each kind about each node. */
export function firstStopNotes(notes: readonly StopNote[]): readonly StopNote[] {
  return notes.filter(
    (note, at) => at === notes.findIndex(({ kind, node }) => kind === note.kind && node === note.node),
  );
}

/** A sentence for all nodes that did the same, without its full stop. */
export function stopSentences(notes: readonly StopNote[]): readonly string[] {
  const groups = Map.groupBy(notes, (note) => sentenceOf(note, ['']));
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map((first) => sentenceOf(first, same.map(({ node }) => node).toSorted())),
  );
}

function sentenceOf(note: StopNote, nodes: readonly string[]): string {
  const names = nodes.join(', ');
  if (note.kind === 'unused-volume')
    return `${names} wrote nothing to the volume at ${note.paths.join(' or ')}. Check that the data goes there, because a new container loses the files that are in no volume`;
  if (note.kind === 'children')
    return `on ${names}, SIGTERM went to ${note.parent} and also to its child ${note.child}. In a container only the main process gets it, so test your image to see if ${note.parent} passes it on`;
  const { signal, graceMs, isContainer } = note;
  const killed = `${names} ignored ${signal}, or needed more than ${graceMs / 1000} s to end, and ${nodes.length === 1 ? 'was' : 'were'} killed`;
  return isContainer
    ? `${killed}. In a container only the main process gets the signal, and process 1 ignores it unless it has a handler`
    : killed;
}
