/** Closing descriptors, and changing their flags. The kernel runs these calls. */
import type { Handlers } from './handlers.ts';

const FIONBIO = 0x5421;

export const descriptorCalls: Handlers = {
  close: (thread) => thread.host.streams.forget(thread.int(0)),
  'dup2 dup3': (thread) => thread.host.streams.forget(thread.int(1)),
  close_range: ({ host }) => host.streams.forgetAll(),
  ioctl: (thread) => {
    if (thread.int(1) === FIONBIO && thread.memory.readInt(thread.argument(2)) === 0) thread.host.streams.forgetAll();
  },
};
