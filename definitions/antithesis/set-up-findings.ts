import type { AuditFinding, HarnessRecord } from '#interfaces';
import { type CommandValue, commandOf } from './commands-workload.ts';

const ofEndings = /^(?:eventually|finally)_/;

/** What keeps a run of a set-up from being `valid`, and what its user should know. `nodes`: the targets of faults. */
export function setUpFindings(record: HarnessRecord, nodes: readonly string[]): readonly AuditFinding[] {
  const { commands = [], ignored = [], ended = [] } = record.setUp ?? {};
  const ops = record.ops.filter(({ process }) => process !== 'nemesis');
  const killed = ops.filter(({ type }) => type === 'info');
  const template = (ops[0]?.value as CommandValue | undefined)?.template;
  const own = commands.filter((command) => command.template === template);
  const isTested =
    ops.some(({ type }) => type === 'ok') ||
    record.assertions?.some(({ kind, result }) => kind === 'always' && result === 'true') === true;
  const lacksEnding = own.some(({ name }) => ofEndings.test(name)) && !ops.some(({ f }) => ofEndings.test(f));
  const overdue = killed.find(({ error }) => error?.startsWith('killed after'));
  const cause = overdue === undefined ? '' : `, because ${commandOf(overdue)} was ${overdue.error}; raise --time-limit`;
  const rows: readonly (readonly [row: string, verdict: AuditFinding['verdict'], sentences: readonly string[]])[] = [
    [
      'a service with test commands ended',
      'unknown',
      ended
        .filter((name) => own.some(({ service }) => service === name))
        .map((name) => `${name} exited with status 0, so its test commands could not go on; keep it running`),
    ],
    // Drivers may run forever. A command that prepares or checks the run has to end.
    [
      'a test command did not end',
      'unknown',
      killed
        .filter(({ f }) => f.startsWith('first_') || ofEndings.test(f))
        .map((op) => `${commandOf(op)} did not end by itself: ${op.error}`),
    ],
    ['no test command succeeded', 'unknown', isTested ? [] : ['no test command succeeded, and no Always held']],
    ['no last test command', 'unknown', lacksEnding ? [`no eventually_ or finally_ command ran${cause}`] : []],
    [
      'a target of faults ended',
      'valid',
      ended.filter((name) => nodes.includes(name)).map((name) => `${name} exited with status 0, and stayed down`),
    ],
    ['an executable without a prefix', 'valid', ignored.map((path) => `${path} has no known prefix, so it never runs`)],
  ];
  return rows.flatMap(([row, verdict, sentences]) => sentences.map((sentence) => ({ row, verdict, sentence })));
}
