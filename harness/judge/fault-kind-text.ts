import type { FaultKind } from '#interfaces';
import type { WindowFacts } from './run-facts.ts';

/** Formats a kind of fault for a sentence. Custom faults use their own names. */
export function faultKindText(kind: FaultKind, windows: readonly Pick<WindowFacts, 'kind' | 'text'>[]): string {
  if (kind !== 'own') return kind;
  const names = windows.filter((window) => window.kind === kind).map(({ text }) => text.split(' ')[0]);
  return names.length === 0 ? 'the custom faults' : [...new Set(names)].join(' and ');
}
