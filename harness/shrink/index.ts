/**
 * `shrink`: makes a failing plan smaller. docs/contributing/search.md explains how.
 *
 * Entry point: `shrinkPlan`.
 *
 * Invariant: a smaller plan is kept only if it fails with the same violation.
 */

export { shrinkPlan } from './shrink-plan.ts';
export { shrunkPlanText } from './shrunk-text.ts';
