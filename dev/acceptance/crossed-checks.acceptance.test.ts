import { cells } from '../../cli/testing/crossed-checks.ts';
import { expectCell } from '../../cli/testing/expect-cell.ts';
import { isShort, test } from './testing/acceptance-test.ts';

/** The long test has only cells of `run`. */
const ofShortForm = [
  'hunt counter (module) with actions: correct',
  'hunt counter (module) with digest: wrong-digest',
  'hunt log (yaml) with promisesRecovery: refuses-send',
  'retest register (yaml) with actions: correct',
];

const wanted = new RegExp(process.env['CELLS'] ?? '');

for (const cell of cells.filter(({ name }) => (isShort ? ofShortForm.includes(name) : wanted.test(name))))
  test(cell.name, () => expectCell(cell));
