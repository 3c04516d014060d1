import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { AnswerFolder, type AnswerPlace } from './answer-folder.ts';

const store = suiteFolder('answer-folder-');
const placeIn = (name: string): AnswerPlace => ({ parent: join(store, name), file: 'report.json', key: 'a' });

test('an unanswered report goes to the same command, after its owner has gone, until it is answered', () => {
  const place = placeIn('killed');
  {
    using first = AnswerFolder.create(place, 'now');
    first.writeReport({ failures: 1 }, true);
    expect(AnswerFolder.takeOver(place)).toBeNull();
  }
  expect(AnswerFolder.takeOver({ ...place, key: 'b' })).toBeNull();
  {
    const taken = AnswerFolder.takeOver(place);
    using second = taken?.folder;
    expect(taken?.report).toEqual({ failures: 1 });
    second?.writeReport({ failures: 1 }, false);
  }
  expect(AnswerFolder.takeOver(place)).toBeNull();
  expect(readdirSync(join(place.parent, 'now'))).toEqual(['report.json']);
});

test('commands of the same second get their own folders, and an empty one is removed', () => {
  const place = placeIn('two');
  {
    using _first = AnswerFolder.create(place, 'now');
    using second = AnswerFolder.create(place, 'now');
    second.writeReport({}, false);
  }
  expect(readdirSync(place.parent)).toEqual(['now-2']);
});
