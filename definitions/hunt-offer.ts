import type { HuntOffer } from '#interfaces';
import { customFaultsOf } from './custom-faults.ts';
import type { SystemDefinition } from './definition.ts';
import { tearsNoWrites } from './nodes/tears-no-writes.ts';
import { defaultSettings } from './nodes/versions.ts';

/** The faults and settings that a hunt may try on a definition. */
export function huntOffer(definition: SystemDefinition): HuntOffer {
  const { without = [], settings = {} } = definition.hunt ?? {};
  // A custom fault may have the name of a later bundled one. A stop may end with a kill.
  const hidden = ['stop', 'remove-member', 'replace-member', 'upgrade', 'recreate'].filter(
    (name) => name in customFaultsOf(definition),
  );
  const sparesKills = definition.pasted !== undefined && without.includes('kill');
  return {
    ...definition.hunt,
    byDefault: definition.pasted?.addsPower === true ? ['power'] : (definition.spoken?.cluster.faults ?? []),
    tearsNoWrites: tearsNoWrites(definition),
    beginsWithBlackout: (definition.spoken ?? definition.pasted) !== undefined,
    ...(definition.pasted !== undefined && !sparesKills && { needsEnding: true }),
    settings: Object.fromEntries(Object.entries(settings).filter(([key]) => key in defaultSettings(definition))),
    // A correct system may rely on its clocks, so a hunt changes them only if "hunt.faults" says so.
    without: [
      ...without,
      'clock',
      ...hidden,
      ...(without.includes('kill') ? ['stop'] : []),
      ...(without.includes('stop') ? ['recreate'] : []),
    ],
  };
}
