import { assertNever } from '#foundation';
import type { QuorumFault } from '#interfaces';
import { describeFault, type NemesisEvent, type NodeLine } from '#nemesis';

/**
 * The faults that begin or end with an event of the nemesis. Probes and kills have no text, because the diagram shows the
 * nodes crash and restart. `ends`: the `words` of the fault that ends, or true for all faults.
 */
export function nemesisLines(
  event: NemesisEvent,
  all: readonly string[],
): readonly (NodeLine & Readonly<{ ends?: string | true }>)[] {
  switch (event.phase) {
    case 'inject':
      return event.fault.kind === 'quorum' ? stageLines(event.fault, 0, all) : describeFault(event.fault).lines;
    case 'stage': {
      const { fault, stage } = event;
      if (fault.kind !== 'quorum') return [];
      const place = fault.stages.findIndex(({ name }) => name === stage);
      return stageLines(fault, place, all);
    }
    case 'healing': {
      const { fault } = event;
      const over =
        fault.kind === 'quorum' ? stageLines(fault, fault.stages.length - 1, all) : describeFault(fault).lines;
      return endsOf(over);
    }
    case 'heal-all':
      if (event.error !== undefined) return [{ nodes: all, words: `not healed: ${event.error}` }];
      return [{ nodes: all, words: 'everything is healed', ends: true }];
    case 'stop':
      return [{ nodes: event.quorum, words: `no write for ${Math.round(event.forMs / 1000)} s` }];
    case 'failed':
      return event.step === 'inject' ? [{ nodes: all, words: `no ${event.fault.kind}: ${event.error}` }] : [];
    case 'added': {
      const { lines } = describeFault(event.fault);
      if (event.stage === 'healing') return endsOf(lines);
      return event.stage === 'injected' ? lines : [];
    }
    case 'relied':
    case 'unrelied':
    case 'scene':
    case 'step':
    case 'muted':
    case 'no-target':
    case 'probe':
    case 'repair':
    case 'heal':
    case 'audit':
      return [];
    default:
      return assertNever(event);
  }
}

function endsOf(lines: readonly NodeLine[]): readonly (NodeLine & Readonly<{ ends: string }>)[] {
  return lines.map(({ nodes, words }) => ({ nodes, words: `ended: ${words}`, ends: words }));
}

/** The name of a stage, followed by its faults. */
function stageLines({ stages }: QuorumFault, place: number, all: readonly string[]): readonly NodeLine[] {
  const stage = stages[place];
  if (stage === undefined) return [];
  return [{ nodes: all, words: stage.name }, ...stage.faults.flatMap((fault) => describeFault(fault).lines)];
}
