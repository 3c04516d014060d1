import { expect, test } from 'vitest';
import { declaredIds } from './declared-ids.ts';

const fix = '* Keep the lock\n\nIt was lost.\n\nFixes: 9c41ab\n\n';
const revert = '* Revert "Keep the lock"\n\nThis reverts commit 0123abc.\n\n';

test.each([
  [
    'a squash of GitHub',
    `Locks (#12)\n\n${fix}* Tidy up\n\n---------\n\nCo-authored-by: A <a@example.org>`,
    ['9c41ab'],
  ],
  [
    'a squash of GitLab',
    `Locks\n\n${fix}* Tidy up\n\nFixes: 5722cd\n\nSee merge request shop/kv!7`,
    ['9c41ab', '5722cd'],
  ],
  ['the description of a pull request', 'Locks (#12)\n\n## Why\r\n- Fixes: `9c41ab`\r\n\r\n## Tests\r\n', ['9c41ab']],
  ['a folded trailer', 'Locks\n\nFixes: 9c41ab,\n  5722cd\nAcked-by: Robert', ['9c41ab', '5722cd']],
  ['a squash with the revert of the fix', `Locks\n\n${fix}${revert}`, []],
  ['a squash that brings the fix back', `Locks\n\n${fix}${revert}* Reapply "Keep the lock"\n`, ['9c41ab']],
  ['a squash that reverts the revert', `Locks\n\n${fix}${revert}* Revert "Revert "Keep the lock""\n`, ['9c41ab']],
  ['a reverted fix with a list', `Locks\n\n${fix.replace('It was lost.', '* one\n* two')}${revert}`, []],
  ['a squash that reverts another commit', `Locks\n\n* Log\n\n${fix}* Revert "Log"\n`, ['9c41ab']],
  ['a conventional revert', `Locks\n\n${fix}* revert: Keep the lock\n`, []],
  ['a fix and its revert, squashed by a rebase', `${fix}${revert}`.replaceAll('* ', ''), []],
  ['a revert that quotes', 'Revert "Locks"\n\nIt said:\n\n    Fixes: 9c41ab\n\nFixes: 5722cd', ['5722cd']],
  ['a revert that quotes the subject', 'Revert "Locks"\n\nIt said:\n\nLocks\n\nFixes: 9c41ab', []],
  ['examples', 'Locks\n\n<!--\nFixes: 111111\n-->\n```text\nFixes: 222222\n```\nFixes: 9c41ab', ['9c41ab']],
  ['ids in sentences', 'Locks\n\nFixes: #77, but 9c41ab is open\nFixes: #78, 5722cd is open', []],
  ['descriptions', 'Locks\n\nFixes: 9c41ab: lost write\nFixes: 5722cd stale read', ['9c41ab', '5722cd']],
  ['a list with an issue', 'Locks\n\nFixes: #77, 9c41ab (lost write) and 5722cd.', ['9c41ab', '5722cd']],
  ['a list of bullets', 'Locks\n\nFixes:\n  - 9c41ab lost write\n  - 5722cd\n  - not 111111', ['9c41ab', '5722cd']],
  ['a trailer of Linux', 'Locks\n\nFixes: 0123456789ab ("shrink the 9c41ab buffer")', []],
  ['a sentence and a quotation', 'Locks\n\nIt is not true that it fixes: 9c41ab\n> Fixes: 5722cd', []],
])('%s', (_, message, ids) => {
  expect(declaredIds(message)).toEqual(ids);
});
