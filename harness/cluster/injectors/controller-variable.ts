/** Names the container that `runInController` has started for this command. */
export const controllerVariable = 'BALLOTPROOF_CONTROLLER';

/** Set if that container is in a virtual machine, and so lacks the programs of the user's machine. */
export const virtualMachineVariable = 'BALLOTPROOF_VIRTUAL_MACHINE';
