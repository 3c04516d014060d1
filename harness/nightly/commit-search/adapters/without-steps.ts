/** The control of a test file: the same clients work for about as long, and nothing is injected. Pure. */
import { isObject } from '#foundation';
import { idleStep } from '#harness/search';

/** The keys of a test file, as they are written. */
export type WrittenTest = Readonly<{ options: Readonly<Record<string, string>>; [key: string]: unknown }>;

/** These say how long a step takes, and what the clients send in it. */
const keptKeys: readonly string[] = ['wait', 'spread', 'for', 'writes', 'writesBefore'];

export function withoutSteps(test: WrittenTest): WrittenTest {
  const { steps, scene, leader: _leader, changed: _changed, whole: _whole, options, ...keys } = test;
  const { 'change-to': _changeTo, ...kept } = options;
  const idle = (step: unknown): object => ({
    fault: idleStep,
    ...Object.fromEntries(Object.entries(isObject(step) ? step : {}).filter(([key]) => keptKeys.includes(key))),
  });
  return { ...keys, options: kept, steps: scene === undefined && Array.isArray(steps) ? steps.map(idle) : [idleStep] };
}

export function hasSteps({
  scene,
  steps = [],
}: Readonly<Partial<Record<'scene' | 'steps', readonly unknown[] | undefined>>>): boolean {
  return (scene ?? steps).length > 0;
}
