import { mutants } from '#cluster-node';
import { assertMeaningfulSystem, QuorumSettingError, type QuorumSystem } from '#quorums';
import { StoryError } from './story-error.ts';
import { StoryPlan, type StorySetting } from './story-plan.ts';

const form = 'a cluster of 3 with quorums 2/2/3';
const pattern =
  /^a cluster of (?<nodes>\d+) with quorums (?<phase1>\d+)\/(?<classic>\d+)(?:\/(?<fast>\d+))?(?<options>(?:, .+)?)$/;

/** Options of the cluster that differ from the default. */
const options: Readonly<Record<string, Partial<StorySetting>>> = {
  'reads by index': { reads: 'index' },
  'reads by lease': { reads: 'lease' },
  'alarms are ignored': { onBrokenPick: 'choose' },
  'rounds by timeouts': { roundsBy: 'timeouts' },
  'no oracles': { oracles: 'off' },
};
const brokenRule = 'broken rule ';

/**
 * Parses the first command of a story: `a cluster of 3 with quorums 2/2/3` (phase 1, classic, fast), followed by
 * options after commas. Without `rounds by timeouts`, rounds begin only on command.
 *
 * @throws StoryError
 */
export function parseOpening(command: string): StoryPlan {
  const words = pattern.exec(command)?.groups;
  if (words === undefined) throw new StoryError(`a story must begin with "${form}", not "${command}"`);
  const size = (name: string): number => Number(words[name]);
  const system: QuorumSystem = {
    kind: 'cardinality',
    nodes: size('nodes'),
    phase1: size('phase1'),
    classic: size('classic'),
    fast: words['fast'] === undefined ? null : size('fast'),
  };
  assertSensible(system);
  const usual: StorySetting = {
    system,
    reads: 'log',
    onBrokenPick: 'stop',
    roundsBy: 'request',
    mutant: null,
    oracles: 'on',
  };
  const unusual = (words['options'] ?? '').split(', ').slice(1).map(settingOf);
  return new StoryPlan(unusual.reduce<StorySetting>((setting, option) => ({ ...setting, ...option }), usual));
}

function assertSensible(system: QuorumSystem): void {
  try {
    assertMeaningfulSystem(system);
  } catch (error) {
    throw error instanceof QuorumSettingError ? new StoryError(error.message, { cause: error }) : error;
  }
}

function settingOf(option: string): Partial<StorySetting> {
  const known = options[option];
  if (known !== undefined) return known;
  const mutant = option.startsWith(brokenRule) ? option.slice(brokenRule.length) : '';
  if (mutants.has(mutant)) return { mutant };
  const all = [...Object.keys(options), `${brokenRule}NAME`].join(', ');
  throw new StoryError(`unknown cluster option "${option}"; expected one of: ${all}`);
}
