export { ControllerEvents } from './controller-events.ts';
export { controllerVariables, namedVariables, passedVariables, upgradeVariable } from './fixed-variables.ts';
export { runSupervisor } from './run-supervisor.ts';
export { missingSupervision, SupervisedEnvironment } from './supervised-environment.ts';
