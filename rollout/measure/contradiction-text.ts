import { nodeNames, type QuorumPath, type QuorumSystem } from '#quorums';
import { type AvailabilityRow, isWritePath, namesInWords } from './measure-results.ts';

const words: Readonly<Record<QuorumPath, Readonly<Record<'missing' | 'unexpected' | 'quorum', string>>>> = {
  classic: { missing: 'writes stopped', unexpected: 'writes went on', quorum: 'classic' },
  leaderChange: { missing: 'no other node took over', unexpected: 'another node took over', quorum: 'phase-1' },
  fast: { missing: 'fast rounds stopped', unexpected: 'fast rounds went on', quorum: 'fast' },
  collisionRecovery: { missing: 'recovery stopped', unexpected: 'recovery went on', quorum: 'classic' },
};

const numberWords = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** What a row that contradicts its prediction has shown, such as `writes stopped with two of three nodes, although R is 1`. Pure. */
export function contradictionText(
  row: Pick<AvailabilityRow, 'path' | 'killed' | 'predicted' | 'measured' | 'late'>,
  system: QuorumSystem,
): string {
  return `${row.late === undefined ? '' : 'after a long outage, '}${seenText(row, system)}`;
}

function seenText(
  { path, killed, predicted, measured }: Pick<AvailabilityRow, 'path' | 'killed' | 'predicted' | 'measured'>,
  system: QuorumSystem,
): string {
  if (killed === null) return measured;
  const nodes = nodeNames(system);
  const living = nodes.filter((node) => !killed.includes(node));
  const [some, all] = [living, nodes].map(({ length }) => numberWords[length] ?? length);
  if (isWritePath(path)) {
    const nodesLeft = system.kind === 'cardinality' ? `${some} of ${all} nodes` : namesInWords(living);
    const who = `${nodesLeft} ${path === 'leaderAlive' ? 'and a living leader' : `after ${namesInWords(killed)} had crashed`}`;
    return predicted === 'progress'
      ? `writes stopped with ${who}, although they have the quorums for that`
      : `writes went on with ${who}, although they lack a quorum for that`;
  }
  const { missing, unexpected, quorum } = words[path];
  const seen = predicted === 'progress' ? missing : unexpected;
  if (system.kind !== 'cardinality')
    return `${seen} with ${namesInWords(living)}, although they have ${predicted === 'progress' ? 'a' : 'no'} ${quorum} quorum`;
  const size =
    { classic: `R is ${system.classic}`, 'phase-1': `L is ${system.phase1}` }[quorum] ?? `F is ${system.fast}`;
  return `${seen} with ${some} of ${all} nodes, although ${size}`;
}
