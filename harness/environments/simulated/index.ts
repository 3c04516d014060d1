/**
 * Nodes in the simulator. The command starts the supervisor; the drivers run in the simulated controller, and send it requests.
 *
 * Entry point: `runSupervisor` outside, and `SupervisedEnvironment` inside.
 *
 * Invariant: inside a simulation, nothing depends on real time or on the machine.
 */

export { controlOnce, onceVariable } from './control-once.ts';
export { ControllerEvents } from './controller-events.ts';
export { controllerVariables, namedVariables, passedVariables, upgradeVariable } from './fixed-variables.ts';
export { runSupervisor } from './run-supervisor.ts';
export { superviseWithOnce } from './supervise-with-once.ts';
export { missingSupervision, SupervisedEnvironment } from './supervised-environment.ts';
export { endIdleSupervisors } from './supervisor-process.ts';
