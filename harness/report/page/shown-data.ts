import type { PageData } from './page-data.ts';
import { element } from './page-element.ts';

// The data of a run's page, as its script reads it. An operation is given by its place in the columns.

export const data: PageData = JSON.parse(element('data').textContent ?? '{}') as PageData;
export const outcomeNames: readonly string[] = ['ok', 'fail', 'unknown'];

export function startOf(at: number): number {
  return data.operations.startMs[at] ?? 0;
}

export function keyOf(at: number): string {
  return data.keys[data.operations.key[at] ?? -1] ?? '';
}
