/** Names the container that `runInController` has started for this command. */
export const controllerVariable = 'BALLOTPROOF_CONTROLLER';
