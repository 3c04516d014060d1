/**
 * The consequence of a bug. AG: two values are chosen. LW: an acknowledged write is lost. SR: a stale read. DUP: a command is
 * executed twice. DIV: replicas differ. FA: a false verdict.
 */
export type Anomaly = 'AG' | 'LW' | 'SR' | 'DUP' | 'DIV' | 'FA';

/** A possible bug of the protocol. Its number is its name in docs/paxos/protocol-bugs.md. */
export type Bug = Readonly<{
  number: number;
  name: string;
  wrongStep: string;
  anomalies: readonly Anomaly[];
  /** Why there is no mutant: the bug is in the client, or it needs a feature that the node lacks. Absent for bugs that have a mutant. */
  notInTheNode?: Readonly<{ kind: 'client'; because: string }> | Readonly<{ kind: 'needs'; capability: string }>;
}>;

const snapshots = 'the transfer of snapshots';

/** All bugs, by number. */
export const bugs: readonly Bug[] = [
  bug(1, 'forgetful promise', '1b is sent before the promise is on disk', 'AG'),
  bug(2, 'unsynced vote', '2b is sent before the vote is on disk', 'AG', 'LW'),
  bug(3, 'torn vote', 'the round and the value of a vote are written in two steps', 'AG'),
  bug(4, 'stale accept', 'a vote in a round below the promise', 'AG'),
  bug(5, 'vote does not raise the promise', 'after a vote the acceptor votes in a lower round', 'AG'),
  bug(6, 'one variable for promise and vote', '1b reports the promise as the round of the vote', 'AG'),
  bug(7, 'double vote', 'an acceptor votes for a second proposal in the same fast round', 'AG'),
  bug(8, 'highest round without O4', 'any value of the highest round is picked', 'AG'),
  bug(9, 'O4 needs a visible quorum', 'silent acceptors count as acceptors without a vote', 'AG'),
  bug(10, 'K2a dropped', 'the only value of the highest round is not picked', 'AG'),
  bug(11, 'one empty report frees all', 'one acceptor without a vote counts as proof that nothing was chosen', 'AG'),
  bug(12, 'own value first', 'reported votes are ignored', 'AG', 'LW'),
  bug(13, 'wrong vote preferred', 'the lowest or the first vote is picked instead of the highest', 'AG'),
  bug(14, 'phase-1 quorum too small', 'one member too few', 'AG'),
  bug(15, 'classic quorum too small', 'one member too few', 'AG'),
  bug(16, 'fast quorum too small', 'one member too few', 'AG'),
  bug(17, 'fast round counted as classic', 'a learner accepts a classic quorum in a fast round', 'AG'),
  bug(18, 'recovery with too few reports', 'a phase-2 quorum of reports instead of a phase-1 quorum', 'AG'),
  bug(19, 'ANY though constrained', 'ANY is sent although the pick is forced', 'AG'),
  bug(20, 'recovery in the same round', 'the 2a of a recovery reuses the round that collided', 'AG'),
  bug(21, 'round used again', 'a restarted coordinator begins one of its earlier rounds again', 'AG'),
  bug(22, 'nack jump', 'after a nack a higher round begins without a phase 1', 'AG'),
  bug(23, 'mixed reports', 'the 1b of an older round counts', 'AG'),
  bug(24, 'duplicate 1b counted twice', 'reports are counted, not acceptors', 'AG'),
  bug(25, 'learner mixes rounds', 'votes are summed over rounds', 'AG'),
  bug(26, 'learner ignores the value', 'votes are summed over values', 'AG'),
  bug(27, 'duplicate 2b counted twice', 'votes are counted, not acceptors', 'AG'),
  bug(28, 'revision C on a fast round', 'one report of a fast round decides the pick', 'AG'),
  bug(29, 'revision B reversed', 'phase 2 is checked against phase 1 of lower rounds', 'AG'),
  bug(30, 'heads instead of weights', 'quorums are counted by members instead of weights', 'AG'),
  bug(31, 'uncoordinated recovery counted classic', 'a recovery by acceptors needs R votes instead of F', 'AG'),
  needs('rounds owned by vote', bug(32, 'voted rounds with a small phase 1', 'two nodes own a round', 'AG')),
  bug(33, 'live majority', 'a majority of the reachable nodes counts as a quorum', 'AG'),
  bug(34, 'amnesia', 'a node restarts under its old name without its disk', 'AG', 'LW'),
  bug(35, 'own vote counted early', 'a leader counts its vote before its own sync', 'AG', 'LW'),
  bug(36, '1b omits what is committed', 'a follower reports uncommitted votes only', 'AG', 'LW'),
  bug(37, 'hole filled blindly', 'an instance that phase 1 did not cover gets a no-op', 'AG', 'LW'),
  bug(38, 'commit by index', 'a follower treats its own vote as the chosen value', 'DIV'),
  bug(39, 'applies past a hole', 'an instance that is learned late is executed late, or never', 'DIV'),
  bug(40, 'no deduplication', 'a command that is chosen twice is executed twice', 'DUP'),
  bug(41, 'session table not in the snapshot', 'duplicates are executed after a restart from it', 'DUP', 'DIV'),
  bug(42, 'highest sequence with pipelining', 'an earlier command that arrives later is dropped', 'LW'),
  inClient(
    'the client chooses the id of a retry; nodes treat a new id as a new command',
    bug(43, 'retry under a new id', 'a retry after a timeout is executed in addition to the first attempt', 'DUP'),
  ),
  bug(44, 'early answer', 'a client is answered before a quorum has voted', 'LW'),
  bug(45, 'local read', 'a read is served from the current local state of the node', 'SR'),
  bug(46, 'lease without margin', 'there is no margin for clock errors and pauses', 'SR'),
  bug(47, 'lease forgotten in a restart', 'a restarted acceptor answers a 1a at once', 'SR'),
  bug(48, 'client-side learning', 'a fast write is answered before the leader knows the decision', 'SR'),
  bug(49, 'reads before recovery is over', 'a new leader serves reads at once', 'SR'),
  bug(50, 'snapshot drops promise or votes', 'a restart from a snapshot resets the acceptor', 'AG'),
  needs(snapshots, bug(51, 'truncated means never voted', 'a 1b omits truncated instances', 'AG', 'LW')),
  bug(52, 'sizes switched at once', 'the new L is used without the old R', 'AG'),
  inClient(
    'only the client can report a timeout as a failure',
    bug(53, 'timeout reported as fail', 'an operation that was reported as failed takes effect later', 'FA'),
  ),
  bug(54, 'executing reads the clock', 'replicas decide by their own clocks', 'DIV'),
  bug(55, 'ANY from too low', 'ANY opens instances that are decided', 'AG'),
  bug(56, 'ghost ANY', 'acceptors vote for proposals without ANY', 'AG'),
  bug(57, 'classic 2a after ANY', 'step 0 continues although step 1 is open', 'AG'),
  bug(58, 'confirmation after a higher promise', 'an acceptor still confirms reads and grants leases', 'SR'),
  bug(59, 'any learner answers', 'a decision that the leader does not know is executed and answered', 'SR'),
  bug(60, 'old quorums in a higher round', 'an uninformed candidate outbids a round with new quorums', 'AG'),
  needs(snapshots, bug(61, 'from not raised to the truncation mark', 'truncated instances are opened', 'AG')),
  bug(62, 'instance promise not durable', 'the promise for one recovery is forgotten in a restart', 'AG'),
  bug(63, 'incomplete 1b counted', 'one part counts as the complete report', 'AG', 'LW'),
  bug(64, 'confirmation from before the request', 'a read is answered by an older confirmation', 'SR'),
  bug(65, 'old quorums dropped by hearsay', 'phase 1 stops asking them before all their decisions are known', 'AG'),
  bug(66, "everybody's first round is free", 'several nodes skip phase 1 in their first round', 'AG'),
  bug(67, 'free round taken again', 'a restarted node skips phase 1 again', 'AG', 'LW'),
  bug(68, 'reports counted over rounds', 'reported votes are summed over rounds', 'AG'),
  bug(69, 'fast reports counted by R', 'reported votes of a fast round need a classic quorum only', 'AG'),
  bug(70, 'vote taken for a report too early', 'its sender may still vote below the round of the recovery', 'AG'),
  bug(71, 'answered when chosen', 'a write is answered while earlier instances are undecided', 'SR'),
  bug(72, 'lease counted from the answer', 'the acceptor counts it from the request, which was earlier', 'SR'),
  bug(73, 'durations on the wall clock', 'a clock that is set forward or back ends leases too early or too late', 'SR'),
  bug(74, 'last checksum ignored', 'a damaged last write is accepted as valid after a crash', 'AG', 'LW'),
  bug(75, 'memory reported as disk', 'peers forget decisions that this node then loses in a crash', 'AG', 'LW'),
  bug(76, 'duplicates by the whole request', 'a retry that acknowledges more counts as another command', 'DUP'),
  bug(77, 'lease replaced', 'an acceptor forgets a lease when it grants one to another node', 'SR'),
  bug(78, 'never synced', 'a node forgets its votes when the power fails', 'AG', 'LW'),
  bug(
    79,
    'read index vouches for open instances',
    'a node exposes a decision that was made after the leader sent the read index',
    'SR',
  ),
  bug(
    80,
    'report of an earlier recovery',
    'a late 1b for one instance counts when a later round recovers it',
    'AG',
    'LW',
  ),
];

function bug(number: number, name: string, wrongStep: string, ...anomalies: readonly Anomaly[]): Bug {
  return { number, name, wrongStep, anomalies };
}

function needs(capability: string, of: Bug): Bug {
  return { ...of, notInTheNode: { kind: 'needs', capability } };
}

function inClient(because: string, of: Bug): Bug {
  return { ...of, notInTheNode: { kind: 'client', because } };
}
