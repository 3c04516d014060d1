import { areBundlesFresh } from './are-bundles-fresh.mjs';
import { makeBundles } from './bundle.mjs';

/** Runs once before `npm test` and the long tests. A build takes longer than a few test files, so only a run of many files renews the bundles. */
export async function setup(project) {
  if (project.vitest.state.getPaths().length >= 20 && !areBundlesFresh()) await makeBundles();
  project.provide('areBundlesFresh', areBundlesFresh() && !project.vitest.config.watch);
}
