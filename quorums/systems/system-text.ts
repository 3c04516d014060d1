import { counted } from '#foundation';
import { settingText } from '../cardinality.ts';
import type { GroupSystem, QuorumSystem, ZoneRule, ZoneSystem } from './system.ts';

/** A system as one line of text: `N=5 L=3 R=3 F=4`, `weights 2,1,1 L=3 R=2 F=3`, `grid 2x3 F=2 columns`. */
export function systemText(system: QuorumSystem): string {
  switch (system.kind) {
    case 'cardinality':
      return settingText(system);
    case 'weighted':
      return `weights ${system.weights.join(',')}${numbersText(system.nodes)} ${phases(system, String)}`;
    case 'groups':
      return groupsText(system);
    case 'grid':
      return `grid ${system.rows}x${system.columns}${columnsText(system.fastColumns)}`;
    case 'explicit':
      return `explicit N=${system.nodes.length} ${phases(system, (sets) => counted(sets.length, 'set'))}`;
    case 'zones':
      return `zones ${system.zones.map(zoneText).join(',')} ${phases(system, ruleText)}`;
  }
}

/** Numbered nodes are named if they are not n1 to nN, as after the replacement of a member. */
function numbersText(nodes: readonly string[]): string {
  const hasGap = nodes.some((_, place) => !nodes.includes(`n${place + 1}`));
  return hasGap && nodes.every((node) => /^n\d+$/.test(node)) ? ` of ${nodes.join()}` : '';
}

/** `groups n1*2,n2/n3/n4 observer n5`, where n1 has the weight 2. */
function groupsText({ nodes, weights, groups, observers }: GroupSystem): string {
  const weighed = (node: string): string => `${node}*${weights[nodes.indexOf(node)]}`.replace(/\*1$/, '');
  const voters = `${groups.length === 1 ? 'majority of' : 'groups'} ${groups.map((group) => group.nodes.map(weighed).join()).join('/')}`;
  return observers.length === 0 ? voters : `${voters} observer${observers.length === 1 ? '' : 's'} ${observers.join()}`;
}

function phases<Side>(
  { phase1, classic, fast }: Readonly<{ phase1: Side; classic: Side; fast: Side | null }>,
  text: (side: Side) => string,
): string {
  return `L=${text(phase1)} R=${text(classic)}${fast === null ? '' : ` F=${text(fast)}`}`;
}

function columnsText(count: number | null): string {
  return count === null ? '' : ` F=${counted(count, 'column')}`;
}

function zoneText({ name, nodes }: ZoneSystem['zones'][number]): string {
  return `${name}:${nodes.length}`;
}

/** `2 of 2,2,2`: two zones with two members each. */
function ruleText({ zones, members }: ZoneRule): string {
  return `${zones} of ${members.join(',')}`;
}
