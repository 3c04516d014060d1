/** The ids of the containers that this process has removed, or has ever asked to end. The events of the engine do not say who asked. */
export const ownRequests: Readonly<Record<'removed' | 'ended', Set<string>>> = { removed: new Set(), ended: new Set() };
