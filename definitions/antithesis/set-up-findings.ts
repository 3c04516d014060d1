import type { Op } from '#checker';
import type { AuditFinding, HarnessRecord } from '#interfaces';
import type { CommandValue } from '../commands/command-runs.ts';
import { commandOf } from './commands-workload.ts';

const ofEndings = /^(?:eventually|finally)_/;
const ofDrivers = /^(?:parallel|serial|singleton)_driver_/;

/** What keeps a run of a set-up from being `valid`, and what its user should know. `nodes`: the targets of faults. */
export function setUpFindings(record: HarnessRecord, nodes: readonly string[]): readonly AuditFinding[] {
  const { commands = [], ignored = [], ended = [], overdue: late = [] } = record.setUp ?? {};
  const ops = record.ops.filter(({ process }) => process !== 'nemesis');
  const killed = ops.filter(({ type }) => type === 'info');
  const template = (ops[0]?.value as CommandValue | undefined)?.template;
  const own = commands.filter((command) => command.template === template);
  const lacksEnding = own.some(({ name }) => ofEndings.test(name)) && !ops.some(({ f }) => ofEndings.test(f));
  const overdue = killed.find((op) => late.includes(Number(op.process)));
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
    ['no last test command', 'unknown', lacksEnding ? [`no eventually_ or finally_ command ran${cause}`] : []],
    [
      'a target of faults ended',
      'valid',
      ended.filter((name) => nodes.includes(name)).map((name) => `${name} exited with status 0, and stayed down`),
    ],
    ['an executable without a prefix', 'valid', ignored.map((path) => `${path} has no known prefix, so it never runs`)],
  ];
  return [
    ...untested(
      record,
      own.map(({ name }) => name),
    ),
    ...rows.flatMap(([row, verdict, sentences]) => sentences.map((sentence) => ({ row, verdict, sentence }))),
  ];
}

/** Why the run could not have failed. `names`: the commands of its template. */
function untested({ ops, setUp }: HarnessRecord, names: readonly string[]): readonly AuditFinding[] {
  const finding = (sentence: string): AuditFinding => ({
    row: 'no test command succeeded',
    verdict: 'unknown',
    sentence,
  });
  const isOk = ({ type, process }: Op): boolean => type === 'ok' && process !== 'nemesis';
  if (setUp?.withoutCommands !== undefined) {
    const { watched, hasLateAssertion } = setUp.withoutCommands;
    const sentence = `no assertion of ${watched.join(', ')} held late in the test, and the set-up has no test commands; raise --time-limit, or check that its workload goes on`;
    return hasLateAssertion ? [] : [{ row: 'no assertion held', verdict: 'unknown', sentence }];
  }
  const { fromNs = 0, hasDriverAssertion = false } = setUp?.secondHalf ?? {};
  if (hasDriverAssertion) return [];
  const hasDrivers = names.some((name) => ofDrivers.test(name));
  const load = ops.filter(({ f, type }) => type !== 'invoke' && (hasDrivers ? ofDrivers : /^anytime_/).test(f));
  const noun = hasDrivers ? 'driver' : 'anytime_ command';
  if (!load.some(isOk)) return [finding(`no ${noun} succeeded; let one end with status 0 within --time-limit`)];
  // Faults may begin at once, so a success or an assertion soon after that shows little. A singleton driver may be done by then.
  const late = load.filter(({ timeNs }) => timeNs >= fromNs);
  if (late.length > 0 && !late.some(isOk))
    return [{ ...finding(`no ${noun} succeeded in the second half of the test`), demand: 'progress' }];
  const faultAt = ops.findIndex(({ process }) => process === 'nemesis');
  return ops.slice(faultAt + 1).some(isOk) ? [] : [finding('no test command succeeded after the faults began')];
}
