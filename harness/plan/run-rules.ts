/** How a run is performed and judged. Other code asks these rules, and not the switches of a plan. */
export type RunRules = Readonly<{
  /** Whether the run keeps state from before each fault and reads it afterwards, and checks that the cluster recovers. */
  keepsState: boolean;
  /** What has to work again after the faults. */
  recovery: 'each kind' | 'any write';
  /** What tells whether a healthy system may refuse an operation: the data of the history, or the words of the error. */
  refusals: 'data' | 'words';
  /** What the history leaves out of the answers of clients. */
  unrecorded: readonly ('refusedBy' | 'deniedWith' | 'errorKind')[];
  /** What the roles need not show: that each works, that work reaches it after its fault, and that it is in no restart loop. */
  unjudged: readonly ('activity' | 'reach' | 'loops')[];
  /** How long the check of `eventually` is tried before the faults. With `never`, it is not tested at all, and its first pass decides. */
  checkTest: 'until it passes' | 'once' | 'never';
  /** With this pause after a failure, the attempts of a final read last until the time is up. */
  finalReadPauseMs: number;
  /** A batch of so many final reads takes less than half of its time limit. */
  readsOfBatch: number;
  /** The most final reads of a workload. Beyond that, they cover a sample of the keys. */
  finalReadsMax: number;
  /** The same for the keys of `localRead`. */
  localReadsMax: number;
  /** The troubles after which a node that only fails gets fewer and fewer final reads. A lost node has ended the faults. The wait is long if it has to outlast a recovery. */
  backsOffAfter: readonly ('lost node' | 'dead node' | 'long wait')[];
  /** Whether prepared statements have names, at which faults can aim. */
  namesStatements: boolean;
  /** Whether the faults end as soon as a node does not come back from one. */
  endsAtLostNode: boolean;
  /** Whether the run makes the cluster depend on the nodes that its faults have hit. */
  reliesOnHitNodes: boolean;
  /** Whether the time for a start ends when the node is ready, and the waits after the last heal when the nodes have caught up. */
  endsWaitsEarly: boolean;
}>;

const todaysRules: RunRules = {
  keepsState: true,
  recovery: 'each kind',
  refusals: 'data',
  unrecorded: [],
  unjudged: [],
  checkTest: 'until it passes',
  finalReadPauseMs: 50,
  readsOfBatch: 6000,
  finalReadsMax: Number.POSITIVE_INFINITY,
  localReadsMax: Number.POSITIVE_INFINITY,
  backsOffAfter: ['lost node', 'dead node', 'long wait'],
  namesStatements: true,
  endsAtLostNode: true,
  reliesOnHitNodes: true,
  endsWaitsEarly: true,
};

type Switch =
  | 'endsWaitsEarly'
  | 'reliesOnHitNodes'
  | 'recordsErrorKinds'
  | 'judgesReach'
  | 'readsEveryKey'
  | 'sparesDeadNodes'
  | 'watchesRoles'
  | 'testsCheck'
  | 'endsAtLostNode'
  | 'judgesRefusals'
  | 'triesEachKind'
  | 'readsBack';

/** A release that changes a rule adds a switch to its plans, so that stored runs still repeat exactly and keep their verdicts. */
export type PlanSwitches = Readonly<Partial<Record<Switch, boolean>>>;

/** What differs in a plan that lacks a switch. A later row overrides an earlier one. */
const withoutSwitch: Readonly<Record<Switch, (rules: RunRules) => Partial<RunRules>>> = {
  endsWaitsEarly: () => ({ endsWaitsEarly: false }),
  reliesOnHitNodes: () => ({ reliesOnHitNodes: false }),
  recordsErrorKinds: ({ unrecorded }) => ({ unrecorded: [...unrecorded, 'errorKind'] }),
  judgesReach: ({ unrecorded, unjudged }) => ({
    unrecorded: [...unrecorded, 'deniedWith'],
    unjudged: [...unjudged, 'reach', 'loops'],
    checkTest: 'once',
    namesStatements: false,
  }),
  readsEveryKey: () => ({ finalReadsMax: 12_000, localReadsMax: 500, readsOfBatch: Number.POSITIVE_INFINITY }),
  sparesDeadNodes: () => ({ backsOffAfter: ['lost node'] }),
  watchesRoles: ({ unjudged }) => ({ unjudged: [...unjudged, 'activity'] }),
  testsCheck: () => ({ checkTest: 'never' }),
  endsAtLostNode: () => ({ endsAtLostNode: false }),
  judgesRefusals: ({ unrecorded }) => ({ refusals: 'words', unrecorded: [...unrecorded, 'refusedBy'] }),
  triesEachKind: () => ({ recovery: 'any write' }),
  readsBack: () => ({ keepsState: false, finalReadPauseMs: 0 }),
};

/** The rules of the release that has made a plan. */
export function runRules(plan: PlanSwitches): RunRules {
  const rules = { ...todaysRules };
  for (const [name, changeOf] of Object.entries(withoutSwitch))
    if (plan[name as Switch] !== true) Object.assign(rules, changeOf(rules));
  return rules;
}
