import * as z from 'zod/mini';
import type { NodeWish } from '../environments/kubernetes/pod-api.ts';
import { refused } from './refused.ts';

const name = z.string().check(z.regex(/^[a-z\d][a-z\d-]{0,31}$/));
const capability = z.enum(['NET_ADMIN', 'SYS_PTRACE', 'MKNOD']);

const nodeWish = z.strictObject({
  cluster: name,
  node: name,
  tokenHash: z.string().check(z.regex(/^[\da-f]{64}$/)),
  image: z.unknown(),
  upgrade: z.unknown(),
  files: z.array(z.string()),
  isConfined: z.boolean(),
  capabilities: z.array(z.enum(['NET_ADMIN', 'SYS_PTRACE'])),
  hasTunnel: z.boolean(),
});

/** A `NodeWish` whose images are not checked yet. */
export type AskedNode = Omit<NodeWish, 'image' | 'upgrade'> & Readonly<{ image?: unknown; upgrade?: unknown }>;

type CheckedCall =
  | Readonly<{ method: 'image'; argument?: unknown }>
  | Readonly<{ method: 'create'; argument: readonly AskedNode[] }>
  | Readonly<{ method: 'remove' | 'refusedCapabilities'; argument: readonly string[] }>
  | Readonly<{ method: 'keep'; argument: string }>;

const call = z.discriminatedUnion('method', [
  z.object({ method: z.literal('image'), argument: z.unknown() }),
  z.object({ method: z.literal('create'), argument: z.array(nodeWish) }),
  z.object({ method: z.literal('remove'), argument: z.array(z.string()) }),
  z.object({ method: z.literal('refusedCapabilities'), argument: z.array(capability) }),
  z.object({ method: z.literal('keep'), argument: z.string() }),
]);

/** The `PodCall` in a message of the controller. @throws OperatingError POD_REFUSED */
export function checkedCall(message: unknown): CheckedCall {
  const { data } = call.safeParse(message);
  if (data === undefined) throw refused('a call that no controller makes');
  return data;
}
