import { fileTextOrNull, isCount, isObject, jsonOrNull } from '#foundation';
import type { CostKind, CostSeries, RunCosts } from '#interfaces';
import { costKinds } from '#simulator';
import type { RunFiles } from './run-store.ts';

/** What each node and link of a run has used. Null: its file is missing or damaged. */
export function readCosts(files: Pick<RunFiles, 'costs'>): RunCosts | null {
  const value = jsonOrNull(fileTextOrNull(files.costs) ?? '');
  if (!isObject(value)) return null;
  const { version, stepMs, series, uncounted = [] } = value;
  if (version !== 1 || !isCount(stepMs) || stepMs === 0 || !isListOf(series, isSeries)) return null;
  if (!isListOf(uncounted, isKind) || series.some(({ values }) => values.length !== series[0]?.values.length))
    return null;
  return { version, stepMs, series, ...(uncounted.length > 0 && { uncounted }) };
}

function isSeries(series: unknown): series is CostSeries {
  if (!isObject(series)) return false;
  const { kind, node, peer = '', values } = series;
  const isValue = (value: unknown): value is number | null => value === null || isCount(value);
  return isKind(kind) && typeof node === 'string' && typeof peer === 'string' && isListOf(values, isValue);
}

function isKind(value: unknown): value is CostKind {
  return costKinds.some((kind) => kind === value);
}

function isListOf<Item>(value: unknown, isItem: (item: unknown) => item is Item): value is readonly Item[] {
  return Array.isArray(value) && value.every(isItem);
}
