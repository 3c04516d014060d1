import type { AnswerPart } from './one-screen.ts';

/** What to do about each reason for `unknown`, under the headings of the manual. Files store the ids, so none may be renamed. */
export const remedies = {
  'The faults had no effect': {
    noEffectiveFault:
      'Choose faults that your system can meet. The table of fault windows in the `summary.txt` of a run says why each one missed.',
    ineffectiveKind: 'Raise `--time-limit` to give this fault more tries, or take it out of `--nemesis`.',
    ineffectiveFault: 'If a port stayed open after a kill, check that your command keeps the server in the foreground.',
    bypassedCut:
      'Let local processes use the addresses in `{peers}` or `{nodes}`, and let containers reach each other directly.',
    weakDenseRun: 'Take the fault that misses out of `--nemesis`, or raise `--rate` so that there is more to hit.',
    fileOffDisk: 'A power failure cannot reach that file. Move it into `{data}`, or name its folder under `data`.',
    missedAnswer: 'In `--when`, name the caller first, and only the first words of its request.',
    unreachedFunction: 'Add the action, the kill or the setting that leads to this function, or raise `--time-limit`.',
    noHold:
      'Install binutils, check the names of the functions, or leave out `--races` for a program whose threads cannot be delayed.',
    unprovedAction: 'Correct the action in the definition. The message ends with the last response of the node.',
    failedInjection: 'Ballotproof could not inject this fault. `doctor` says what this machine can do.',
    unprovedQuorums: 'Check that the nodes get and use the new quorums and members.',
    unseenOldData: 'Use the workload `register` with linearizable reads.',
    untriedAction: 'Raise `--time-limit`.',
  },
  'Too few operations succeeded': {
    noSuccess: 'Check the requests and the port in the definition. `history.jsonl` has the error of each operation.',
    closedNetwork:
      'Add what the service needs to the system. To let the tests use the real thing, write `reachesOutside: true` in the definition, and do not simulate.',
    noOperation: 'Raise `--rate` or `--time-limit`.',
    noProgressUnderFault:
      'The fault may be shorter than an election, so raise `--nemesis-interval`, or state `failoverSeconds`. If your system needs more nodes to work, correct `needs`.',
    noProgressAfterHeal:
      'The faults came too fast. Set `--nemesis-interval` to at least the time that your system needs to replace a leader.',
    unreadState: 'Find out why the reads after that fault failed, or raise `--nemesis-interval`.',
    missingFinalReads:
      'Some node did not serve reads at the end. Read its log in `nodes/`. A follower needs `notLeader`.',
    unansweredFinalReads:
      'Some node did not respond at the end. Read its log in `nodes/`. If it is only slow, raise `--op-timeout` or `recoverySeconds`.',
    cancelled: 'Run it again, and let it end by itself.',
    endedEarly: 'To see what follows, repeat it without `--end-at violation`.',
    fewTransactions: 'Too few transactions succeeded. Raise `--time-limit`, or use milder faults.',
    noLeaseRead: 'Raise `--time-limit` or `--rate`, so that reads meet a clock fault.',
  },
  'The cluster did not recover': {
    maybeStuck:
      'This may be a real bug, so read the logs in `nodes/`. `summary.txt` says why this run is no proof, and other seeds may give one.',
    unpromisedRecovery:
      'This may be a real bug, so read the logs in `nodes/`. With `promisesRecovery: true` in the definition, it is a liveness violation, and the run is `invalid`. If it is only slow, state `recoverySeconds`.',
    unstatedTime:
      'If the system may take so long, state that time in the key that the message names. `systems check` measures it.',
    maybeFollower: 'If it is a follower, declare that with `notLeader`, or with `errorKind` in your own client.',
    maybeOverloaded: 'Run it again on a quiet machine, or with `--environment sim`.',
    notHealed: 'Read the log of the node in `nodes/`. If it is only slow to start, raise `startSeconds`.',
    failingNode:
      'Read the log of the node. `restart: always` only allows exits that a fault causes. If the status is no error, list it in `allowedExits`.',
    unreachedRole:
      'Add a request that uses this role to `operations`, or give `systems new` a `curl` line with `--write`. If no client needs the role, give it `needs: 0`.',
    droppedRole: 'Read the log of its caller, which may never connect again.',
    deniedAnswers:
      'Correct the path in `operations`, add a login to `headers`, or give `systems new` a `curl` line with `--write`.',
    unprovedRole:
      'Read the log of this role, and check that the operations give it work. If it rightly rests for minutes, give it `faults: []`.',
    unexpectedExit:
      'Read the log of the node. After SIGKILL or SIGTERM, something outside the test has ended it, such as the kernel when memory ran out.',
    outOfMemory: 'Look for a leak. If the node needs that much, raise `memoryMegabytes`.',
  },
  'A check could not decide': {
    unansweredRequest: 'Correct that request in the definition.',
    noNumber: 'The key `term` or `revision` names the wrong part of the response. Correct it.',
    noLoggedLeader: 'Correct the text of `leaderLog`, or let the node log its elections.',
    noCompareAndSet: 'The request for compare-and-set is probably wrong. The message quotes its last error.',
    hiddenWrites: 'Give `marks` a `read` that finds one write by `{mark}` or `{id}`.',
    unreadWrites:
      'The message has the reason. Use a login that outlasts a restart, and lower `--rate` if reads are slow or limited.',
    noAssertion: 'Add a workload or an action that runs the code with your assertions.',
    checkLimit:
      'The history was too hard to check. Lower `--concurrency` or `--rate`. For a history file, raise the limits of `check`.',
    brokenCheck:
      'The command of `eventually` has a mistake of its own, such as a missing variable. The message quotes it.',
    singleUseCheck:
      'The command of `eventually` runs again at its deadline, so it must not change the system. If it has to, let it wait by itself, and write `within: 0`. If it changes nothing, the harm is real.',
    unsureCheck:
      'Let the command of `eventually` exit with status 1 after a violation, and end it with no pipe. Print notes on standard error.',
    failedSelfTest: 'The history may be too short to show a planted error. Raise `--time-limit` or `--rate`.',
    emptyHistory: 'Record a history in which reads and writes succeed.',
    undecidedChecker: 'Remove the cause that the check names, and try again.',
    systemRule: 'Read the `summary.txt` of the run, and the logs in `nodes/`.',
    digestsDiffer: 'The built-in nodes did not show the same state. Read their logs in `nodes/`.',
    cutLog: 'The rest of the log could hide a crash. Let the node log less, or raise `logMegabytes`.',
  },
  'The machine or the record is unreliable': {
    ignoredSetting:
      'Run it with `--environment docker`. That ignores `pre_stop` and `driver_opts` too, so try those with Compose itself.',
    recorderLag: 'Lower `--rate`, or use a quieter machine or the simulator.',
    hostClockMoved: 'Another program may have set the clock during the test. Run it again, or use the simulator.',
    wrongRecord:
      'If the message points to your clients, correct those. Otherwise please report this as a bug in Ballotproof.',
    backgroundServer: 'Turn off the daemon mode of your server, and start it with `exec` and without `&`.',
    filesDiffer: 'Read the logs in `nodes/`, and run it again.',
    spoiledRun: 'Run it again. If it comes back, find out what disturbs Docker or pauses this machine.',
    lostNode: 'Check the machines of the nodes and workers, and run it again.',
  },
  'A hunt or a nightly run proves too little': {
    complaint: 'Your system or your check has complained, and no known bug explains that. Read the report of that run.',
    manyUnknownRuns: 'Too many runs were `unknown`. Read the report of one of them.',
    noRun: 'Raise `--time-limit`.',
    unfinishedSeed: 'Raise `--seed-limit`.',
    onlyOldBugs: 'Fix that bug, or give the hunt more time, so that some runs can avoid it.',
    behindKnownBug:
      'The runs with this fault meet a known bug. Give the hunt more time, or leave the fault out with `--nemesis` or `hunt.without` until the bug is fixed.',
    untried: 'Raise `--time-limit` or `--seeds`.',
    idleCheck: 'This check never had anything to compare. `systems check` tries it alone.',
    neverEffective: 'Correct this action or fault, or stop asking for it.',
    onlyUnknownRuns: 'The page gives the reasons of those runs. Remove them, or give the hunt more time.',
    noEnding:
      'Add `kill` to `--nemesis`, allow it in the `faults` of a role, or use the simulator or Docker. If writes need not survive a restart, add `hunt: { without: [kill] }`.',
    noLeaderChange:
      'Raise `--time-limit`. If your system never changes its leader, remove `leader` from the definition.',
    notRepeatable:
      'A program or client uses something that is not simulated, such as the instruction `rdrand` or a file that a client changes.',
    sameFiles: 'Let the baseline start its own build, with its own libraries.',
    undecidedFinding:
      'Raise the time limit, so that the experiments can tell. On real nodes, give the known trigger its own test with `--nemesis`. If you know this bug, list it under `known`.',
    openBug:
      'Further nightly runs can show a fix. If you have fixed the bug, put `Fixes: ID` into a commit message. If the fix has to wait, list the bug under `known`.',
    nightStopped: 'Repeat the command to continue.',
    damagedNight: 'Restore the file that the message names. Without it, a bug of that nightly run may be lost.',
    shallowClone: 'Run `git fetch --unshallow`, or give `actions/checkout` the input `fetch-depth: 0`.',
    manySpoiledRuns: 'Repair the runner, or give the nightly run a machine of its own.',
    fullDisk: 'Make room, and repeat the command.',
    killed: 'Check whether memory ran out.',
    error: 'Remove the cause of the error, and repeat the command.',
    noTime: 'Raise `--time-limit`, or split the suite with `--shard`.',
    notTested: 'Supply the evidence that the message names, or raise `--time-limit`.',
  },
  'A retest or a certificate proves too little': {
    tooRare:
      'Give the failing run to `retest` while the program has the bug, and apply the fix again. Or name the fix with `--set`, `--system` or `--image`.',
    unfinishedRetest: 'Raise `--time-limit`. Fewer runs than the test needs do not rule out luck.',
    sameBuild: 'Rebuild the program. If the definition does not name the changed file, commit the change.',
    noTestFile: 'Hunt again with the new program.',
    notReproduced: 'Raise `--tries` or `--time-limit`.',
    servesLess: 'The new build refuses many operations, which could hide the bug. Find out why.',
    provesLess: 'Your change has switched off an action or a check. Make it work again.',
    idleStep: 'If the code has changed, edit the step.',
    lessReach: 'If the change is intended, edit `reached` in the regression test.',
    undecidedQuorums: 'Describe the quorums with fewer nodes or simpler rules.',
    unsafeChange: 'Change the quorums in the steps that the certificate names.',
  },
} as const;

type Sections = typeof remedies;

/** The code that makes a reason for `unknown` gives it one of these ids. So each id has a remedy. */
export type ReasonId = { [Heading in keyof Sections]: keyof Sections[Heading] }[keyof Sections];

/** A reason for `unknown`. Programs decide by `id`, and `sentence` is for people. */
export type Reason = Readonly<{ id: ReasonId; sentence: string }>;

/** The part of an answer that says what to do about `unknown`, as plain text. It is empty for another verdict. */
export function remedyPart(verdict: string, id: ReasonId | undefined): AnswerPart {
  const all = Object.values(remedies).flatMap((section) => Object.entries<string>(section));
  const own = all.filter(([key]) => verdict === 'unknown' && key === id);
  return { label: 'To do', items: own.map(([, text]) => text.replaceAll(/`(--[^`]*)`/g, '$1').replaceAll('`', '"')) };
}
