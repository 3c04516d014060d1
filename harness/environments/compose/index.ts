/**
 * Nodes whose containers we do not create ourselves: those of a Compose file, and those that already run.
 *
 * Entry point: external-cluster.ts.
 *
 * Invariant: the real Compose reads the file, and a helper container sets the rules in the network of each node.
 */

export { composeRemedy, findCompose } from './compose-command.ts';
export { externalNodeNames } from './external-node-names.ts';
export { readProject } from './read-project.ts';
