/**
 * Makes the experiments that show which steps a failure needs. docs/contributing/search.md explains them.
 *
 * Entry point: `explainFailure`.
 *
 * Invariant: the questions have no effect outside their `Experimenter`, so the number of workers changes no answer.
 */

export { explainScene, storedScene } from './scenes/explain-scene.ts';
