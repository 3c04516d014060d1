import type { FaultKind } from '#interfaces';
import type { WindowFacts } from './run-facts.ts';

/** Formats a kind of fault for a sentence. Custom faults and actions use their own names. */
export function faultKindText(kind: FaultKind, windows: readonly Pick<WindowFacts, 'kind' | 'names'>[]): string {
  if (kind !== 'own' && kind !== 'action') return kind;
  const names = windows.filter((window) => window.kind === kind).flatMap((window) => window.names);
  if (names.length > 0) return [...new Set(names)].join(' and ');
  return kind === 'own' ? 'the custom faults' : 'the actions';
}
