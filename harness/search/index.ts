export type { RepeatableRun } from './plan-search.ts';
export { replayedPlanText, replayPlan } from './replay-plan.ts';
export { shrinkPlan, shrunkPlanText } from './shrink-plan.ts';
