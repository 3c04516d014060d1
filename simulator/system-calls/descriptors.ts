/** Closing descriptors, and changing their flags. The kernel runs these calls. */
import { type Handlers, handlers } from './handlers.ts';
import { controlSocket } from './socket-controls.ts';

const FIONBIO = 0x5421;

export const descriptorCalls: Handlers = handlers({
  'close dup2 dup3': ({ host }, { descriptor }) => host.streams.forget(descriptor),
  close_range: ({ host }) => host.streams.forgetAll(),
  ioctl: (thread, args) => {
    if (args.command === FIONBIO && thread.memory.readInt(args.valueAt) === 0) thread.host.streams.forgetAll();
    controlSocket(thread, args);
  },
});
