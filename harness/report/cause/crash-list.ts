import { gistOfLine } from '#foundation';
import { crashKey, crashOf, isReportOf, type JudgedViolations, sanitizerText, stackText } from '#harness/judge';
import { roleOfNode } from '#nemesis';
import { serverWords } from './server-errors.ts';

/** A sentence for each different crash of a run, with its stack, apart from one that is `told` elsewhere. No report shortens this list. Pure. */
export function crashList(
  { facts, plan }: JudgedViolations,
  told?: Readonly<{ node: string; atMs: number }>,
): readonly string[] {
  const exits = facts.unexpectedExits
    .filter(({ isStuck }) => isStuck !== true)
    .map((exit) => ({ ...exit, crash: exit.crash ?? crashOf(exit) }));
  const all = [
    ...exits.map(({ node, atNs, status, crash }) => ({
      ...crash,
      node,
      atMs: atNs === undefined ? null : atNs / 1e6,
      how: crash.signal ?? status,
    })),
    ...(facts.loggedCrashes ?? [])
      .filter((report) => !exits.some((exit) => isReportOf(exit, report)))
      .map((report) => ({ ...report, how: 'a report in its log' })),
  ];
  const groups = Map.groupBy(all, (crash) =>
    JSON.stringify([
      roleOfNode(plan, crash.node)?.name,
      crash.how,
      crash.sanitizer === undefined ? crashKey(crash, plan.nodes) : sanitizerText(crash.sanitizer),
    ]),
  );
  return [...groups.values()].flatMap(([first, ...more]) => {
    if (first === undefined) return [];
    const { node, atMs, how, frames, message, sanitizer } = first;
    const [when, toldWhen] = [atMs, told?.atMs ?? null].map((ms) =>
      ms === null ? '' : ` at ${(ms / 1000).toFixed(2)} s`,
    );
    if (node === told?.node && when === toldWhen) return [];
    const again =
      more.length === 0 ? '' : ` (and ${more.length} more on ${[...new Set(more.map((one) => one.node))].join(', ')})`;
    if (sanitizer !== undefined) return `${node}${when}${again}: ${sanitizerText(sanitizer, true)}`;
    const where = frames.length === 0 ? '' : `, in ${stackText(frames)}`;
    return `${node}${when}${again}: ${how}${where}${message === '' ? '' : `: ${serverWords(gistOfLine(message))}`}`;
  });
}
