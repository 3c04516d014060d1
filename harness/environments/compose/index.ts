export { composeRemedy, findCompose } from './compose-command.ts';
export { externalNodeNames } from './external-node-names.ts';
