/** Closing descriptors, and changing their flags. The kernel runs these calls. */
import { type Handlers, handlers } from './handlers.ts';

const FIONBIO = 0x5421;

export const descriptorCalls: Handlers = handlers({
  'close dup2 dup3': ({ host }, { descriptor }) => host.streams.forget(descriptor),
  close_range: ({ host }) => host.streams.forgetAll(),
  ioctl: ({ host, memory }, { command, valueAt }) => {
    if (command === FIONBIO && memory.readInt(valueAt) === 0) host.streams.forgetAll();
  },
});
