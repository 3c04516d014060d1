import { type Form, type Store, stores } from './stores.ts';

export const commands = ['run', 'hunt', 'nightly'] as const;
export const forms: readonly Form[] = ['process', 'image', 'compose'];
export const environments = ['sim', 'real'] as const;

/** One command for one store. */
export type Cell = Readonly<{
  store: Store;
  command: (typeof commands)[number];
  form: Form;
  environment: (typeof environments)[number];
  nodes: number;
  /** Further options of the command. */
  options: string;
}>;

/** The cells in which an environment cannot do all that the simulator does, or in which only a later fault shows the flaw. */
const alwaysSampled = [
  'none hunt process sim 3',
  'none run image real 3',
  'none nightly compose sim 3',
  'kill hunt compose real 1',
  'power hunt compose real 1',
  'disk hunt compose real 3',
  'link hunt process real 3',
  'folder-sync hunt image real 1',
  'setting hunt image sim 1',
  'members hunt compose sim 3',
  'action hunt image sim 3',
  'clock nightly process real 1',
  'duplicates hunt process sim 1',
  'slow-failover nightly process sim 3',
  'clock hunt compose sim 1',
  'old-keys run process sim 1',
  'no-failover hunt process sim 3',
];

/** Every store in each way that it can be tested. */
export function allCells(): readonly Cell[] {
  return stores.flatMap((store) =>
    commands.flatMap((command) =>
      store.forms.flatMap((form) =>
        environments.flatMap((environment) =>
          store.sizes.map((nodes) => ({ store, command, form, environment, nodes, options: '' })),
        ),
      ),
    ),
  );
}

/** A simulated run of each store, and a cell for each way to test, by command, form, environment and size. */
export function sampleOf(cells: readonly Cell[]): readonly Cell[] {
  const sample = cells.filter((cell) => alwaysSampled.includes(nameOf(cell)));
  const uses = (part: (cell: Cell) => unknown, cell: Cell): number =>
    sample.filter((other) => part(other) === part(cell)).length;
  const addRarest = (candidates: readonly Cell[], part: (cell: Cell) => unknown): void => {
    if (candidates.some((cell) => sample.includes(cell))) return;
    sample.push(...candidates.toSorted((one, other) => uses(part, one) - uses(part, other)).slice(0, 1));
  };
  for (const own of Map.groupBy(cells, ({ store }) => store).values()) {
    const runs = own.filter(({ command, environment }) => command === 'run' && environment === 'sim');
    addRarest(runs.length > 0 ? runs : own, wayOf);
  }
  for (const alike of Map.groupBy(cells, wayOf).values()) addRarest(alike, ({ store }) => store);
  return cells.filter((cell) => sample.includes(cell));
}

/** The run that has to convict a store, and the same run without the flaw, which must not. */
export function witnessCells(store: Store): readonly Cell[] {
  const [form = 'process'] = store.forms;
  const [nodes = 1] = store.sizes;
  const options = `${store.witness.includes('--time-limit') ? '' : '--time-limit 20 '}${store.witness}`;
  const cell = { store, command: 'run', form, environment: 'sim', nodes, options } as const;
  const twin = { ...store, name: `${store.name}-twin`, flaw: 'none', gap: null };
  return store.gap === null ? [] : [cell, { ...cell, store: twin }];
}

export function nameOf(cell: Cell): string {
  return `${cell.store.name} ${wayOf(cell)}`;
}

function wayOf({ command, form, environment, nodes }: Cell): string {
  return `${command} ${form} ${environment} ${nodes}`;
}
