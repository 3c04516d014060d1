import { describe, test } from 'vitest';
import { expectVerdict, moving, onePort, type Row, stuck, valid, vanishing } from './testing/news-verdicts.ts';

describe('programs', { tags: ['python3'] }, () => {
  test.each<Row>([
    vanishing,
    onePort,
    ['deaf', 'kill@hub', valid],
    ['hasty', 'partition@api<>hub', valid],
    ['none', 'kill:vanish@hub,kill:vanish@api,partition@api<>hub:news', valid],
  ])('simulated, %s with %s', { tags: ['simulator'] }, (...row) => expectVerdict('programs', 'sim', row));

  test.each<Row>([onePort, ['none', 'partition@api>hub:news', valid]])('as processes, %s with %s', (...row) =>
    expectVerdict('programs', 'process', row),
  );
});

describe('a Compose file', { tags: ['docker', 'compose'] }, () => {
  test.each<Row>([...moving, ['talkative', 'kill:vanish-move@hub', stuck], ['none', 'recreate@hub', valid]])(
    'simulated, %s with %s',
    { tags: ['simulator'] },
    (...row) => expectVerdict('services', 'sim', row),
  );
});
