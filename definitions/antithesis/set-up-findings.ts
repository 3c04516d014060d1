import type { Op } from '#checker';
import type { AuditFinding, HarnessRecord } from '#interfaces';
import { type CommandValue, commandOf } from './commands-workload.ts';

const ofEndings = /^(?:eventually|finally)_/;
const ofDrivers = /^(?:parallel|serial|singleton)_driver_/;

/** What keeps a run of a set-up from being `valid`, and what its user should know. `nodes`: the targets of faults. */
export function setUpFindings(record: HarnessRecord, nodes: readonly string[]): readonly AuditFinding[] {
  const { commands = [], ignored = [], ended = [] } = record.setUp ?? {};
  const ops = record.ops.filter(({ process }) => process !== 'nemesis');
  const killed = ops.filter(({ type }) => type === 'info');
  const template = (ops[0]?.value as CommandValue | undefined)?.template;
  const own = commands.filter((command) => command.template === template);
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
    [
      'no test command succeeded',
      'unknown',
      untested(
        record,
        own.map(({ name }) => name),
      ),
    ],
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

/** Why the run could not have failed. `names`: the commands of its template. */
function untested({ ops, setUp, assertions = [] }: HarnessRecord, names: readonly string[]): readonly string[] {
  const isOk = ({ type }: Op): boolean => type === 'ok';
  const endsOf = (some: readonly Op[]): readonly Op[] =>
    some.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  if (setUp?.hasDriverAssertion === undefined) {
    const isTested =
      endsOf(ops).some(isOk) || assertions.some(({ kind, result }) => kind === 'always' && result === 'true');
    return isTested ? [] : ['no test command succeeded, and no Always held'];
  }
  if (setUp.hasDriverAssertion) return [];
  const faultAt = ops.findIndex(({ process }) => process === 'nemesis');
  const [late, since] = faultAt < 0 ? [endsOf(ops), ''] : [endsOf(ops.slice(faultAt)), ' after the faults began'];
  const hasDrivers = names.some((name) => ofDrivers.test(name));
  const isLoad = ({ f }: Op): boolean => (hasDrivers ? ofDrivers : /^anytime_/).test(f);
  // A singleton driver may be done before the first fault. Then another command has to look at what the faults did.
  const load = (late.some(isLoad) ? late : endsOf(ops)).filter(isLoad);
  if (!load.some(isOk))
    return [
      hasDrivers ? `no driver succeeded or had a true assertion${since}` : `no anytime_ command succeeded${since}`,
    ];
  return late.some(isOk) ? [] : [`no test command succeeded${since}`];
}
