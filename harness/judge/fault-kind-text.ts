import type { FaultKind } from '#interfaces';
import type { WindowFacts } from './run-facts.ts';

/** Formats a kind of fault for a sentence. Custom faults and actions use their own names. */
export function faultKindText(kind: FaultKind, windows: readonly Pick<WindowFacts, 'kind' | 'text'>[]): string {
  if (kind !== 'own' && kind !== 'action') return kind;
  // The text of a window without a target begins with the kind.
  const names = windows
    .filter((window) => window.kind === kind)
    .map(({ text }) => text.split(' ')[0])
    .filter((name) => name !== 'action');
  if (names.length > 0) return [...new Set(names)].join(' and ');
  return kind === 'own' ? 'the custom faults' : 'the actions';
}
