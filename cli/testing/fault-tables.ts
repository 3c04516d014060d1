/** The tables of docs/reference/faults.md. Each fault states its own meaning, and the planners of `run` and `hunt` give all other cells. */

import type { SystemDefinition } from '#definitions';
import { Combinations } from '#harness/search/testing';
import { faultSource, namedFaults, printFault, type SingleSpec } from '#nemesis';
import { canPlan, cellOf, nodeForms, optionalKeys, type Setup, systemOf } from './planned-features.ts';

/** A row of the first table. `entries`: the faults that it stands for, as in `--nemesis`. `name`: that of its kind in the second table. */
type Row = Readonly<{ word: string; title: string; name: string; entries: readonly string[]; meaning: string }>;

const columns: Readonly<Record<string, Setup>> = {
  '`sim`': { environment: 'sim', nodes: nodeForms.programs },
  '`sim`, image': { environment: 'sim', nodes: nodeForms.image },
  '`sim`, Compose': { environment: 'sim', nodes: nodeForms.compose },
  '`process`': { environment: 'process', nodes: nodeForms.programs },
  '`docker`': { environment: 'docker', nodes: nodeForms.image },
  '`docker`, Compose': { environment: 'docker', nodes: nodeForms.compose },
  '`docker`, running containers': { environment: 'docker', nodes: nodeForms.containers },
  '`kubernetes`': { environment: 'kubernetes', nodes: nodeForms.image },
};

/** The other ways to disturb a run that do not work everywhere. */
const otherOptions = ['--when write', '--when sync', '--races all', '--link-delay 20'];

/** The table of what each fault does, and the table of where it works. */
export async function faultTables(): Promise<string> {
  const rows = [
    ...namedFaults.flatMap(({ word, kind }) => rowsOf(word, kind)),
    declaredRow('compact', 'action', 'an action'),
    declaredRow('my-fault', 'own', 'a custom fault'),
  ];
  const [always, withData] = [await huntedFaults([]), await huntedFaults(['/data'])];
  const huntCell = ({ word, entries }: Row): string => {
    const isIn = (hunted: readonly string[]): boolean =>
      entries.some((entry) => hunted.includes(entry)) || (entries.length > 1 && hunted.includes(word));
    return isIn(always) ? 'yes' : isIn(withData) ? 'with data' : 'if offered';
  };
  return [
    table(
      ['fault', 'effect', 'in hunts'],
      rows.map((row) => [row.title, row.meaning, huntCell(row)]),
    ),
    table(['fault', ...Object.keys(columns)], await environmentRows(rows)),
  ].join('\n\n');
}

/** @throws Error if a variant has no meaning, or a meaning no variant */
function rowsOf(word: string, kind: SingleSpec['kind']): readonly Row[] {
  const { meaning, variants: usual, namedVariants = [] } = faultSource(kind);
  const variants = [...(usual.length === 0 ? [''] : usual), ...namedVariants];
  const entryOf = (variant: string): string => (variant === '' ? word : `${word}:${variant}`);
  if (typeof meaning === 'string') {
    // The variants of `quorum` also depend on the quorums and on this machine, so the pages on quorums list them.
    const listed = kind === 'quorum' ? [] : variants.filter((variant) => variant !== '');
    const title = listed.length === 0 ? code(word) : `${code(word)}: ${listed.map(code).join(', ')}`;
    return [{ word, title, name: code(word), entries: listed.length === 0 ? [word] : listed.map(entryOf), meaning }];
  }
  if (Object.keys(meaning).toSorted().join() !== variants.toSorted().join())
    throw new Error(`"meaning" of the fault ${word} needs exactly these keys: ${JSON.stringify(variants)}`);
  return Object.entries(meaning).map(([variant, text]) => {
    const entry = entryOf(variant);
    return { word, title: code(entry), name: code(word), entries: [entry], meaning: text };
  });
}

/** The row of a fault that has its name from the definition. */
function declaredRow(word: string, kind: SingleSpec['kind'], name: string): Row {
  const { meaning } = faultSource(kind);
  if (typeof meaning !== 'string') throw new Error(`${name} has no variants`);
  return { word, title: name, name, entries: [word], meaning };
}

/** The faults that a simulated hunt chooses by itself, for nodes that keep their state in these folders. */
async function huntedFaults(data: NonNullable<SystemDefinition['data']>): Promise<readonly string[]> {
  const { data: _data, ...keys } = optionalKeys;
  const added = { ...keys, ...(data.length > 0 && { data }) };
  const systems = await Promise.all([nodeForms.image, nodeForms.compose].map((nodes) => systemOf({ nodes }, added)));
  return systems
    .map((system) => new Combinations(system, { environment: 'sim' }, null, () => undefined))
    .flatMap((combinations) => combinations.faults({ workload: 'register', set: [] }))
    .flatMap(({ whole, variants }) => [...(whole === null ? [] : [whole]), ...variants].map(printFault));
}

/** Faults that work in the same environments share a row. A variant is named only if it differs from its kind. */
async function environmentRows(rows: readonly Row[]): Promise<readonly (readonly string[])[]> {
  const named: Readonly<{ name: string; cells: string }>[] = [];
  for (const [word, ofKind] of Map.groupBy(rows, (row) => row.word)) {
    const usual = await cellsOf(`--nemesis ${word}`);
    named.push({ name: ofKind[0]?.name ?? code(word), cells: usual });
    for (const entry of ofKind.flatMap(({ entries }) => entries).filter((one) => one !== word)) {
      const cells = await cellsOf(`--nemesis ${entry}`);
      if (cells !== usual) named.push({ name: code(entry), cells });
    }
  }
  for (const option of otherOptions) named.push({ name: code(option), cells: await cellsOf(option) });
  return [...Map.groupBy(named, ({ cells }) => cells)].map(([cells, alike]) => [
    alike.map(({ name }) => name).join(', '),
    cells,
  ]);
}

async function cellsOf(example: string): Promise<string> {
  const cells: string[] = [];
  for (const setup of Object.values(columns))
    cells.push(await cellOf(setup, (system) => canPlan(system, setup, example)));
  return cells.join('|');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((cells) => `|${cells.join('|')}|`).join('\n');
}

function code(text: string): string {
  return `\`${text}\``;
}
