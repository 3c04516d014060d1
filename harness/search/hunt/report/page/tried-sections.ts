/** The parts of a hunt's page that say what was tried, and what was not. */
import {
  type Content,
  counted,
  htmlList,
  htmlRow,
  htmlTable,
  type Markup,
  markup,
  percentText,
  wideTable,
} from '#foundation';
import { type CoverageReport, type CoveredProgram, coverageHead } from '#harness/coverage';
import { familiesOfPair, pairName } from '#nemesis';
import type { MemoryReport } from '../../memory/memory-report.ts';
import type { HuntedSystem } from '../hunt-report.ts';

const placesShownMax = 200;

export function pairsSection({ pairs }: MemoryReport): Content {
  const families = [...new Set(Object.keys(pairs).flatMap((name) => familiesOfPair(name) ?? []))].toSorted();
  if (families.length === 0) return null;
  const cell = (first: string, second: string): Markup => {
    const { effective = 0, tries = 0 } = pairs[pairName(first, second)] ?? {};
    return markup`<span class="${effective > 0 ? 'tried' : 'untried'}">${tries === 0 ? 'never' : `${effective} of ${tries}`}</span>`;
  };
  const rows = families.map((first) => htmlRow([first, ...families.map((second) => cell(first, second))]));
  return markup`<h2>Pairs of faults</h2>
<p class="faint">The fault of the row came first, and that of the column just after it. A cell says in how many tries both took effect. "down" is a kill, a stop, a crash or a power failure.</p>
<div class="scroll">${htmlTable(['', ...families], rows)}</div>`;
}

export function requestsSection({ exchanges = [] }: MemoryReport): Content {
  if (exchanges.length === 0) return null;
  const rows = exchanges.map(({ caller, callee, words, count, strikes }) =>
    htmlRow([`${caller} → ${callee}`, words === '' ? 'other requests' : markup`<code>${words}</code>`, count, strikes]),
  );
  const head = ['Roles', 'Request', 'Times sent', 'Faults just after its response'];
  return markup`<h2>Requests between roles</h2>${wideTable(head, rows)}`;
}

export function placesSection({ places }: MemoryReport): Content {
  if (places.length === 0) return null;
  const strikesOf = ({ strikes }: (typeof places)[number]): readonly string[] =>
    Object.entries(strikes).map(([outcome, count]) => `${count} ${outcome}`);
  const { struck = [], missed = [] } = Object.groupBy(places, (one) =>
    strikesOf(one).length > 0 ? 'struck' : 'missed',
  );
  const table = (some: typeof places, heading: string): Content => {
    const rows = some
      .toSorted((one, other) => one.count - other.count)
      .slice(0, placesShownMax)
      .map((place) => htmlRow([markup`<code>${place.text}</code>`, place.count, strikesOf(place).join(', ')]));
    const more = some.length > placesShownMax && markup`<p class="faint">hunt.json has the others.</p>`;
    const head = ['Failpoint, the rarest first', 'Times reached', 'Faults there'];
    return some.length > 0 && markup`<details><summary>${heading}</summary>${wideTable(head, rows)}${more}</details>`;
  };
  return markup`<h2>Failpoints</h2>
<p class="faint">A fault can wait until the program reaches a call to the disk, a function that rarely runs, or a rare log line.</p>
<div class="wide">${table(struck, `${counted(struck.length, 'failpoint')} that a fault has hit`)}${table(missed, `${counted(missed.length, 'call')} to the disk that no fault has hit`)}</div>`;
}

export function codeSection({ programs, lcov }: CoverageReport): Content {
  return [
    markup`<h2>Code coverage</h2>`,
    programs.map((program) => [
      markup`<p>${coverageHead(program)}.${'unit' in program && program.unit !== 'line' && ' Build it with debug information to see lines.'}</p>`,
      'parts' in program && partsTable(program),
    ]),
    lcov !== null && markup`<p class="faint">All lines, for genhtml or an editor: <code>${lcov}</code></p>`,
  ];
}

function partsTable({ parts, neverRan, unit }: CoveredProgram): Content {
  const functionsOf = (part: string | null): readonly string[] =>
    neverRan.filter((one) => one.part === part).map(({ name, size }) => `${name} (${counted(size, unit)})`);
  if (parts.length === 0)
    return neverRan.length > 0 && markup`<p>The largest functions that never ran:</p>${htmlList(functionsOf(null))}`;
  const rows = parts.map((part) =>
    htmlRow([
      `${part.name}${part.isDependency ? ' (dependency)' : ''}`,
      markup`<span class="share"><meter max="${part.total}" value="${part.reached}"></meter> ${percentText(part)} of ${part.total}</span>`,
      functionsOf(part.name).join(', '),
    ]),
  );
  return markup`<div class="wide">${wideTable(['Part', 'Ran', 'The largest functions that never ran'], rows)}</div>`;
}

export function assertionsSection({ assertions, properties }: HuntedSystem): Content {
  const rows = properties?.map(({ result, kind, name }) => [result, kind, name]) ?? [
    ...(assertions?.neverTrue ?? []).map((message) => ['never true', message]),
    ...(assertions?.met ?? []).map((message) => ['came true', message]),
  ];
  if (rows.length === 0) return null;
  const heading = properties === undefined ? 'Assertions that should sometimes be true' : 'Properties';
  return markup`<h2>${heading}</h2><div class="wide">${htmlTable(
    [],
    rows.map((row) => htmlRow(row)),
  )}</div>`;
}
