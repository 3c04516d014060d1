import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { changedFiles } from './changed-files.ts';

test.each(['git checkout -b topic', 'git branch pushed && git branch -u pushed'])(
  'finds each change after %s',
  (start) => {
    const cwd = testFolder('ballotproof-changes-');
    const shell = execaSync({ cwd, shell: true });
    const commit = 'git add . && git -c user.name=a -c user.email=a@b -c commit.gpgsign=false commit -m change';
    shell(`git init -b main && touch same edited deleted && echo ignored > .gitignore && ${commit} && ${start}`);
    expect(changedFiles(cwd)).toEqual([]);
    shell(`touch committed && ${commit} && echo 1 > edited && rm deleted && touch 'new é' ignored`);
    expect(changedFiles(cwd)).toEqual(['committed', 'deleted', 'edited', 'new é']);
  },
);
