import { assertNever } from '#foundation';
import { grudgeLinks, type NemesisEvent } from '#nemesis';
import type { ClockSkew, Fault, WindowFault } from '#ports';

/** An event that affects some or all nodes, as text. */
type NodeLine = Readonly<{ nodes: readonly string[]; words: string }>;

/**
 * The faults that begin or end with an event of the nemesis. Probes and kills have no text, because the diagram shows the
 * nodes crash and restart.
 */
export function nemesisLines(event: NemesisEvent, all: readonly string[]): readonly NodeLine[] {
  switch (event.phase) {
    case 'inject':
      return event.fault.kind === 'quorum' ? stageLines(event.fault, 0, all) : windowLines(event.fault);
    case 'stage': {
      const { fault, stage } = event;
      if (fault.kind !== 'quorum') return [];
      const place = fault.stages.findIndex(({ name }) => name === stage);
      return stageLines(fault, place, all);
    }
    case 'healing': {
      const { fault } = event;
      const over = fault.kind === 'quorum' ? stageLines(fault, fault.stages.length - 1, all) : windowLines(fault);
      return over.map(({ nodes, words }) => ({ nodes, words: `ended: ${words}` }));
    }
    case 'heal-all':
      return [{ nodes: all, words: event.error === undefined ? 'everything is healed' : `not healed: ${event.error}` }];
    case 'failed':
      return event.step === 'inject' ? [{ nodes: all, words: `no ${event.fault.kind}: ${event.error}` }] : [];
    case 'no-target':
    case 'probe':
    case 'heal':
    case 'audit':
      return [];
    default:
      return assertNever(event);
  }
}

/** The name of a stage, followed by its faults. */
function stageLines(
  { stages }: Extract<WindowFault, { kind: 'quorum' }>,
  place: number,
  all: readonly string[],
): readonly NodeLine[] {
  const stage = stages[place];
  return stage === undefined ? [] : [{ nodes: all, words: stage.name }, ...stage.faults.flatMap(faultLines)];
}

function windowLines(fault: Exclude<WindowFault, { kind: 'quorum' }>): readonly NodeLine[] {
  return fault.kind === 'overlap' ? fault.faults.flatMap(faultLines) : faultLines(fault);
}

function faultLines(fault: Fault): readonly NodeLine[] {
  switch (fault.kind) {
    case 'link': {
      const links = grudgeLinks(fault.links);
      const ends = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
      return [{ nodes: ends, words: `bad links (${fault.variant})` }];
    }
    case 'starve':
      return fault.nodes.map((node) => ({ nodes: [node], words: `lacks ${fault.variant}` }));
    case 'disk':
      return fault.nodes.map((node) => ({ nodes: [node], words: `disk: ${fault.variant}` }));
    case 'partition': {
      const links = grudgeLinks(fault.grudge);
      const ends = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
      return [{ nodes: ends, words: `cut off: ${links.map(({ from, to }) => `${from}→${to}`).join(' ')}` }];
    }
    case 'pause':
      return fault.nodes.map((node) => ({ nodes: [node], words: 'is paused' }));
    case 'clock':
      return Object.entries(fault.skews).map(([node, skew]) => ({ nodes: [node], words: `clock ${skewText(skew)}` }));
    case 'kill':
    case 'power':
    case 'restart':
    case 'own':
    case 'quorums': // the diagram shows the change itself
      return [];
    default:
      return assertNever(fault);
  }
}

function skewText(skew: ClockSkew): string {
  switch (skew.kind) {
    case 'jump':
      return `is off by ${skew.offsetMs} ms`;
    case 'strobe':
      return `offset alternates between ${skew.offsetsMs.join(' ms and ')} ms every ${skew.everyMs} ms`;
    case 'rate':
      return `runs at ${skew.rate}`;
    default:
      return assertNever(skew);
  }
}
