import { isRound, JournalDamage, type JournalRecord, settingOf, wholeJournal, wholeTrace } from '#cluster-node';
import { readPaxosPlan } from '#cluster-node/system';
import { isObject, jsonOrNull, OperatingError, UsageError } from '#foundation';
import { nodeFiles, readObservations, runFiles } from '#harness/stored';
import type { CollectedNode } from '#interfaces';
import type { CardinalitySetting } from '#quorums';
import { definedRun } from '#systems';
import type { NodeRecords, RecordedStep } from './instance-steps.ts';

/** The most nodes for which Quint can list all sets of reports in reasonable time. */
export const nodesMax = 11;

export type RunRecords = Readonly<{
  setting: CardinalitySetting;
  names: readonly string[];
  nodes: readonly NodeRecords[];
  /** The nodes that raised an alarm. The simulator stops a node before it records the step that caused it. */
  alarmed: readonly string[];
}>;

/**
 * Reads the journals and traces of a stored run of the built-in node.
 * @throws UsageError if the specification does not cover the run; OperatingError RUN_UNREADABLE
 */
export async function readRecords(directory: string): Promise<RunRecords> {
  const files = runFiles(directory);
  const uncovered = (what: string): UsageError =>
    new UsageError(`the specification does not cover ${directory}: ${what}. Use "ballotproof check" for this run.`);
  if (definedRun(files) !== null) throw uncovered('it is not a run of the built-in node');
  const plan = readPaxosPlan(files);
  const { quorums, variants, nodes: names } = plan;
  if (quorums.kind !== 'cardinality') throw uncovered('its quorums are not given by sizes');
  if (quorums.nodes > nodesMax) throw uncovered(`it has more than ${nodesMax} nodes`);
  if (variants.recovery === 'uncoordinated') throw uncovered('it has --recovery uncoordinated');
  if (variants.firstLeader === 'first-node') throw uncovered('it has --first-leader first-node');
  const observations = readObservations(files);
  const collected = nodeFiles(files, names, observations);
  const nodes: NodeRecords[] = [];
  for (const [index, name] of names.entries()) {
    const paths = collected.find(({ node }) => node === name);
    const journal = readJournal(directory, name, paths);
    if (journal.some((record) => record.kind === 'began' && isRound(record.round) && settingOf(record.round) > 0))
      throw uncovered('its quorums were changed');
    nodes.push({ journal, traced: await readTrace(directory, index, names, paths) });
  }
  return { setting: quorums, names, nodes, alarmed: observations?.alarms.map(({ node }) => node) ?? [] };
}

function readJournal(directory: string, name: string, paths: CollectedNode | undefined): readonly JournalRecord[] {
  if (paths === undefined || paths.journal === null) throw unreadable(directory, `${name} has no journal`);
  try {
    return [...wholeJournal(paths.journal)];
  } catch (error) {
    if (!(error instanceof JournalDamage)) throw error;
    throw unreadable(directory, `the journal of ${name} is damaged (${error.message})`);
  }
}

/** A crash may cut or tear a trace. The votes in the journals still imply the picks that were lost. */
async function readTrace(
  directory: string,
  node: number,
  names: readonly string[],
  paths: CollectedNode | undefined,
): Promise<NodeRecords['traced']> {
  if (paths === undefined || paths.trace === null) throw unreadable(directory, `${names[node]} has no trace`);
  const traced: { instance: number; step: RecordedStep }[] = [];
  const acceptorOf = (name: unknown): number => names.indexOf(String(name));
  const lines: string[] = [];
  for await (const batch of wholeTrace(paths.trace)) for (const line of batch ?? []) lines.push(line);
  for (const line of lines) {
    const event = jsonOrNull(line);
    if (!isObject(event)) continue;
    const { kind, instance, round, value, voters, reports } = event;
    if (!isRound(round) || typeof instance !== 'number' || typeof value !== 'string') continue;
    if (kind === 'decided' && Array.isArray(voters)) {
      const votes = voters.map((voter) => ({ acceptor: acceptorOf(voter), round, value }));
      traced.push({ instance, step: { name: 'learn', node, round, value, votes } });
    } else if (kind === 'pick' && Array.isArray(reports)) {
      const votes = reports.filter(isObject).map((report) => ({
        acceptor: acceptorOf(report['from']),
        round: isRound(report['round']) ? report['round'] : -1,
        value: typeof report['value'] === 'string' ? report['value'] : null,
      }));
      traced.push({
        instance,
        step: { name: 'pick', node, round, value, votes: votes.sort((a, b) => a.acceptor - b.acceptor) },
      });
    }
  }
  return traced;
}

function unreadable(directory: string, problem: string): OperatingError {
  return new OperatingError(
    'RUN_UNREADABLE',
    `${directory}: ${problem}. The check needs the journal and the trace of every node.`,
  );
}
