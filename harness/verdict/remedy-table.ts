/** What to do about some reasons for `unknown`. In a message, `…` stands for any text. A remedy has flags, keys and files in backticks. */
export type RemedyRow = readonly [messages: readonly string[], remedy: string];

/** `isGeneral`: its messages may quote a message of another section, which then tells more. */
export type RemedySection = Readonly<{ heading: string; isGeneral?: true; rows: readonly RemedyRow[] }>;

/** The answers of commands and the manual both get their remedies from here. */
export const remedyTable: readonly RemedySection[] = [
  {
    heading: 'The faults had no effect',
    rows: [
      [
        ['no fault took effect'],
        'Choose faults that your system can meet. The table of fault windows in the `summary.txt` of a run says why each one missed.',
      ],
      [
        ['no window of … was proved effective'],
        'Raise `--time-limit` to give this fault more tries, or take it out of `--nemesis`.',
      ],
      [
        ['was injected, but no effect was proved'],
        'If a port stayed open after a kill, check that your command keeps the server in the foreground.',
      ],
      [
        ['stopped no traffic of the nodes', 'no partition stopped any traffic'],
        'Let local processes use the addresses in `{peers}` or `{nodes}`, and let containers reach each other directly.',
      ],
      [
        ['only … faults took effect', 'had no effect in … tries'],
        'Take the fault that misses out of `--nemesis`, or raise `--rate` so that there is more to hit.',
      ],
      [
        ['which is not on its disk'],
        'A power failure cannot reach that file. Move it into `{data}`, or name its folder under `data`.',
      ],
      [
        ['never came while a fault waited for it'],
        'In `--when`, name the caller first, and only the first words of its request.',
      ],
      [
        ['never ran while a fault waited for it'],
        'Add the action, the kill or the setting that leads to this function, or raise `--time-limit`.',
      ],
      [
        ['--races delayed no thread', '--races found nowhere to delay a thread'],
        'Install binutils, check the names of the functions, or leave out `--races` for a program whose threads cannot be delayed.',
      ],
      [
        ['the action … never succeeded'],
        'Correct the action in the definition. The message ends with the last answer of the node.',
      ],
      [['window …) failed'], 'Ballotproof could not inject this fault. `doctor` says what this machine can do.'],
      [['the change of the quorums was not proved'], 'Check that the nodes get and use the new quorums and members.'],
      [['nodes got old data'], 'Use the workload `register` with linearizable reads.'],
      [['the run ended before it tried'], 'Raise `--time-limit`.'],
    ],
  },
  {
    heading: 'Too few operations succeeded',
    rows: [
      [
        ['none of … operations succeeded'],
        'Check the requests and the port in the definition. `history.jsonl` has the error of each operation.',
      ],
      [['no operation was issued'], 'Raise `--rate` or `--time-limit`.'],
      [
        ['although enough nodes were alive and connected', 'that leaves a quorum saw'],
        'The fault may be shorter than an election, so raise `--nemesis-interval`. If your system needs more nodes to work, correct `needs`.',
      ],
      [
        ['succeeded after … was healed', 'succeeded between the first fault and the last'],
        'The faults came too fast. Set `--nemesis-interval` to at least the time that your system needs to replace a leader.',
      ],
      [['was read afterwards'], 'Find out why the reads after that fault failed, or raise `--nemesis-interval`.'],
      [
        ['final reads succeeded', 'no final read succeeded'],
        'Some node did not serve reads at the end. Read its log in `nodes/`.',
      ],
      [
        [
          'the run ended before the final reads',
          'the run was cut short',
          'interrupted before the first run ended',
          'was cancelled',
        ],
        'Run it again, and let it end by itself.',
      ],
      [
        ['the run ended early, at a sign of a violation'],
        'To see what follows, repeat it without `--end-at violation`.',
      ],
      [
        ['were never read by another transaction', 'touched several lists'],
        'Too few transactions succeeded. Raise `--time-limit`, or use milder faults.',
      ],
      [
        ['lease reads were enabled, but none was served'],
        'Raise `--time-limit` or `--rate`, so that reads meet a clock fault.',
      ],
    ],
  },
  {
    heading: 'The cluster did not recover',
    rows: [
      [
        ['after all faults had ended', 'although they were up', 'kept passing messages to each other'],
        'This may be a real bug, so read the logs in `nodes/`. With `promisesRecovery: true` in the definition, a stuck system is `invalid`.',
      ],
      [['this machine may have been overloaded'], 'Run it again on a quiet machine, or with `--environment sim`.'],
      [
        ['did not start again', 'not everything was healed at the end'],
        'Read the log of the node in `nodes/`. If it is only slow to start, raise `startSeconds`.',
      ],
      [
        ['keeps failing without a fault', 'did not stay up at the end'],
        'Read the log of the node. `restart: always` only excuses exits that a fault causes. If the status is no error, list it in `allowedExits`.',
      ],
      [
        ['no operation needed it', 'no operation was seen to need it'],
        'Add a request that uses this role to `operations`, or give `systems new` a `curl` line with `--write`. If no client needs the role, give it `needs: 0`.',
      ],
      [['needed it before its fault, but not after it'], 'Read the log of its caller, which may never connect again.'],
      [
        ['every answer had the status …, which does not show that the system works'],
        'Correct the path in `operations`, add a login to `headers`, or give `systems new` a `curl` line with `--write`.',
      ],
      [
        ['never worked with another node', 'worked before the faults, but not after them'],
        'Read the log of this role, and check that the operations give it work. If it rightly rests for minutes, give it `faults: []`.',
      ],
      [
        ['ended by itself'],
        'Read the log of the node. After SIGKILL or SIGTERM, something outside the test has ended it, such as the kernel when memory ran out.',
      ],
      [
        ['for using more than … MiB of memory'],
        'Look for a leak. If the node needs that much, raise `memoryMegabytes`.',
      ],
    ],
  },
  {
    heading: 'A check could not decide',
    rows: [
      [
        ['no node answered', 'did not answer "leader"', 'never answered "localRead"'],
        'Correct that request in the definition.',
      ],
      [['a whole number as its'], 'The key `term` or `revision` names the wrong part of the answer. Correct it.'],
      [
        ['led in the end, but its log does not have'],
        'Correct the text of `leaderLog`, or let the node log its elections.',
      ],
      [
        ['although writes did'],
        'The request for compare-and-set is probably wrong. The message quotes its last error.',
      ],
      [['the read shows only some writes'], 'Give `marks` a `read` that finds one write by `{mark}` or `{id}`.'],
      [
        ['could not be read back'],
        'The message has the reason. Use a login that outlasts a restart, and lower `--rate` if reads are slow or limited.',
      ],
      [['no assertion was checked'], 'Add a workload or an action that runs the code with your assertions.'],
      [
        ['is undecided: the limit of'],
        'The history was too hard to check. Lower `--concurrency` or `--rate`. For a history file, raise the limits of `check`.',
      ],
      [
        ['the check failed before the first operation too'],
        'The command of `eventually` has a mistake of its own, such as a missing variable. The message quotes it.',
      ],
      [
        ['the check exited with status 0, but printed'],
        'Let the command of `eventually` exit with status 1 after a violation, and end it with no pipe. Print notes on standard error.',
      ],
      [
        ['did not pass its self-test'],
        'The history may be too short to show a planted error. Raise `--time-limit` or `--rate`.',
      ],
      [
        ['state digest', 'does not match its log'],
        'The built-in nodes did not show the same state. Read their logs in `nodes/`.',
      ],
      [
        ['was cut at its limit'],
        'The rest of the log could hide a crash. Let the node log less, or raise `logMegabytes`.',
      ],
    ],
  },
  {
    heading: 'The machine or the record is in doubt',
    rows: [
      [
        ['which the simulator ignores, could explain this finding'],
        'Run it with `--environment docker`. That ignores `pre_stop` and `driver_opts` too, so try those with Compose itself.',
      ],
      [['completions were recorded … ms late'], 'Lower `--rate`, or use a quieter machine or the simulator.'],
      [
        ["the host's wall clock moved", "whether the host's clock moved"],
        'Another program may have set the clock during the test. Run it again, or use the simulator.',
      ],
      [
        ['the record of this run is wrong'],
        'If the message points to your clients, correct those. Otherwise please report this as a bug in Ballotproof.',
      ],
    ],
  },
  {
    heading: 'A hunt or a nightly run proves too little',
    isGeneral: true,
    rows: [
      [
        ['a run ended unknown, and may hide a bug'],
        'Your system or your check has complained, and no known bug explains that. Read the report of that run.',
      ],
      [['of … ended unknown'], 'Too many runs were `unknown`. Read the report of one of them.'],
      [['no run ended in time'], 'Raise `--time-limit`.'],
      [
        ['every run failed with an old bug'],
        'Fix that bug, or give the hunt more time, so that some runs can avoid it.',
      ],
      [
        ['not tested: …, because of'],
        'The runs with this fault meet a known bug. Give the hunt more time, or leave the fault out of `--nemesis` until the bug is fixed.',
      ],
      [['the hunt ended before it tried that'], 'Raise `--time-limit` or `--seeds`.'],
      [['not tested: the check'], 'This check never had anything to compare. `systems check` tries it alone.'],
      [['never took effect', 'not tested: any fault'], 'Correct this action or fault, or stop asking for it.'],
      [
        ['every run in which it took effect ended unknown'],
        'The page gives the reasons of those runs. Remove them, or give the hunt more time.',
      ],
      [
        ['the leader never changed'],
        'Raise `--time-limit`. If your system never changes its leader, remove `leader` from the definition.',
      ],
      [
        ['does not repeat in the simulator'],
        'A program or client uses something that is not simulated, such as the instruction `rdrand` or a file that a client changes.',
      ],
      [['runs the very files'], 'Let the baseline start its own build, with its own libraries.'],
      [
        ['may be new'],
        'Raise the time limit, so that the experiments can tell. If you know this bug, list it under `known`.',
      ],
      [
        [
          'the nightly run was cancelled',
          'the nightly run has not reached its end',
          'the nightly run stopped after an error',
        ],
        'Repeat the command to continue.',
      ],
      [['the nightly run stopped, because the disk of the store is full'], 'Make room, and repeat the command.'],
      [['a command was killed by', 'of the simulation… was killed by'], 'Check whether memory ran out.'],
      [['the hunt ended with an error'], 'Remove its cause, and hunt again.'],
      [['had no time to run'], 'Raise `--time-limit`, or split the suite with `--shard`.'],
    ],
  },
  {
    heading: 'A retest or a shrink proves too little',
    isGeneral: true,
    rows: [
      [
        ['too few seeds have run to tell', 'fails too rarely to tell'],
        'Raise `--seeds` or `--time-limit`, or retest the test file of the finding, which has only the faults that matter.',
      ],
      [
        ['of the new program ended unknown'],
        'Your change may have broken something else. Read the run that the report names.',
      ],
      [['before, and only … now'], 'The new build refuses many operations, which could hide the bug. Find out why.'],
      [['at work, and … of the new one'], 'Your change has switched off an action or a check. Make it work again.'],
      [
        ['never reached the assertion', 'does not declare the assertion'],
        'Keep the assertion that failed, with the same message.',
      ],
      [
        ['the failing runs reached'],
        'The change may only have made the bug rarer. If that code is needless now, remove it.',
      ],
      [
        ['where a fault struck before'],
        'The code has moved or has another name. Aim a fault at the new function, or hunt again.',
      ],
      [
        ['the violation did not come back'],
        'On real nodes, raise `--tries`. In the simulator, a program or a file has changed since the run, and `replay` names it.',
      ],
    ],
  },
];
