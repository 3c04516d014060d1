import { expect, test } from 'vitest';
import { SentRequests } from './sent-requests.ts';

const secret = 'open sesame/1';

function afterRequests(): SentRequests {
  const requests = new SentRequests({ TOKEN: secret });
  const write = { f: 'write', template: 'PUT /{key}?t={TOKEN}' };
  requests.add('n1', { ...write, parts: () => ['PUT', '/old'], answer: '200' });
  requests.add('n1', { f: 'read', template: 'GET /{key}', parts: () => ['GET', '/r1', ''] });
  requests.add('n1', {
    ...write,
    parts: () => ['PUT', `/r1?t=${encodeURIComponent(secret)}`],
    answer: `400 ${secret}`,
  });
  return requests;
}

test('it shows the latest request of each kind with its answer, and hides secrets', () => {
  expect(afterRequests().to('n1')).toEqual(['GET /r1', 'PUT /r1?t=[TOKEN] → 400 [TOKEN]']);
  expect(afterRequests().to('n1', 'read')).toEqual(['GET /r1']);
  expect(afterRequests().to('n2')).toEqual([]);
});

test('an error gets the request in the place of its template', () => {
  expect(afterRequests().explain('a write failed: PUT /{key}?t={TOKEN} was answered with 400', 'n1')).toEqual({
    error: 'a write failed: PUT /r1?t=[TOKEN] was answered with 400',
    others: ['GET /r1'],
  });
});
