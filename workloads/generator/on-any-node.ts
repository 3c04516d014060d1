import type { Generator } from '#interfaces';

/** The number of clients per node with the default settings. */
const waitingMax = 2;

/**
 * Sends each op to a random node. It avoids nodes at which `waitingMax` ops wait, because otherwise all clients would soon wait for the
 * same paused or isolated node, and the others would be idle during the fault.
 */
export function onAnyNode(nodes: readonly string[], ops: Generator): Generator {
  return spread({ nodes, ops, opsIssued: 0, waiting: [] });
}

type State = Readonly<{
  nodes: readonly string[];
  ops: Generator;
  opsIssued: number;
  waiting: readonly Readonly<{ process: number; node: string }>[];
}>;

function spread(state: State): Generator {
  const { nodes, ops, opsIssued, waiting } = state;
  return {
    next(context) {
      const next = ops.next(context);
      if (next.kind === 'done') return next;
      if (next.kind === 'pending') return { ...next, generator: spread({ ...state, ops: next.generator }) };
      const open = nodes.filter((node) => waiting.filter((op) => op.node === node).length < waitingMax);
      const node = context.rng.fork(`node ${opsIssued}`).pick(open.length > 0 ? open : nodes);
      const more = [...waiting, { process: next.op.process, node }];
      const generator = spread({ nodes, ops: next.generator, opsIssued: opsIssued + 1, waiting: more });
      return { kind: 'op', op: { ...next.op, node }, generator };
    },
    update(event, context) {
      const left = event.type === 'invoke' ? waiting : waiting.filter(({ process }) => process !== event.process);
      return spread({ ...state, ops: ops.update(event, context), waiting: left });
    },
  };
}
