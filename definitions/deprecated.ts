import type { CustomFault } from '#interfaces';

/** @deprecated The earlier name of `CustomFault`. */
export type OwnFault = CustomFault;
