import { counted, htmlRow, htmlTable, type Markup, markup, untestedLabel, withShortNames } from '#foundation';
import { accountOf, limit, testedItems, type Untested, untestedPhrase, workloadSubject } from '#harness/judge';
import type { HuntedSystem } from '../hunt-report.ts';

/** The account of a hunt as one table: what was tested, and then what was not, with the reason. */
export function testedTable({ shown: { wanted, evidence }, untested, workloads }: HuntedSystem): Markup {
  // A hunt with one workload does not ask for a proof of it.
  const own = workloads.map((name) => ({ ...limit(name), subject: workloadSubject(name) }));
  const passed = testedItems(accountOf({ wanted: [...wanted, ...own], evidence })).map(({ name, stake, runs }) =>
    htmlRow([markup`<b>Tested</b>`, name, stake ?? (runs === null ? '' : counted(runs, 'run'))]),
  );
  const rows = [...passed, ...untested.all.toSorted(mainFirst).map(untestedRow)];
  return markup`<div id="tested" class="wide">${htmlTable(['Result', 'What', 'Details'], rows)}</div>`;
}

function mainFirst(one: Untested, other: Untested): number {
  return Number(other.isOfBug) - Number(one.isOfBug) || Number(other.isMain === true) - Number(one.isMain === true);
}

function untestedRow(untested: Untested): Markup {
  const result = markup`<span class="untried">${untestedLabel}</span>`;
  const what = withShortNames(untestedPhrase({ ...untested, reason: '' }));
  const why = untested.reason.replace(/^, |^ \((.*)\)$/s, '$1');
  // Without a reason, the name is a sentence that has it.
  return why === '' ? markup`<tr><td>${result}</td><td colspan="2">${what}</td></tr>` : htmlRow([result, what, why]);
}
