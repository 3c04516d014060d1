import type { CustomFault } from '#ports';

/** @deprecated The earlier name of `CustomFault`. */
export type OwnFault = CustomFault;
