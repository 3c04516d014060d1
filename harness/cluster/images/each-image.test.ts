import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { eachImage } from './each-image.ts';

test('an image that cannot be made names its stage', async () => {
  const make = (): Promise<never> => Promise.reject(new UsageError('the image of kv could not be built.'));
  await expect(eachImage({ name: 'kv', roles: [] }, { n1: { name: 'kv' } }, make)).rejects.toThrow(
    'The start failed at the stage "image". The image of kv could not be built.',
  );
});
