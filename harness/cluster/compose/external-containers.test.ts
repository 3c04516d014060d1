import { expect, test } from 'vitest';
import { chosenContainers, type ListedContainer, serviceLabel } from './external-containers.ts';

function container(name: string, service?: string, State = 'running'): ListedContainer {
  return {
    Id: `id of ${name}`,
    Names: [`/${name}`],
    State,
    Labels: service === undefined ? {} : { [serviceLabel]: service },
  };
}

const label = 'app=store';

test('nodes are named after their services, or after their containers if a service has several', () => {
  const listed = [container('x_b_1', 'b'), container('x_a_1', 'a'), container('x_a_2', 'a'), container('alone')];
  expect([...chosenContainers(listed, { label, services: undefined })]).toEqual([
    ['alone', 'id of alone'],
    ['b', 'id of x_b_1'],
    ['x_a_1', 'id of x_a_1'],
    ['x_a_2', 'id of x_a_2'],
  ]);
});

test('only the named containers are used', () => {
  const listed = [container('a'), container('b', undefined, 'exited'), container('c')];
  expect([...chosenContainers(listed, { label, services: ['c', 'a'] }).keys()]).toEqual(['c', 'a']);
});

test.each([
  [[], undefined, 'no container has the label app=store'],
  [[container('node1')], ['nod1'], 'no container with the label app=store is called "nod1"; did you mean "node1"?'],
  [[container('a', undefined, 'paused')], undefined, 'the container of a is paused; start it first'],
])('is rejected with a one-line error: %j', (listed, services, message) => {
  expect(() => chosenContainers(listed, { label, services })).toThrow(message);
});
