/** How one command has ended, as its user sees it. */
export type Ending = Readonly<{
  /** `killed`: the case has sent SIGKILL. `hung`: it did not end. A signal is 128 plus its number. */
  status: number | 'killed' | 'hung';
  /** Whether it got SIGTERM long before its limit. */
  isCancelled: boolean;
  /** The failing runs that its answer names; null: it gave no answer. */
  runs: readonly string[] | null;
  /** For a night: whether each of its reports is there, and shows a failure. */
  reports: Readonly<Record<string, 'missing' | 'without failure' | 'with failure'>>;
  /** Where a failure was announced up to its end; null: nowhere. */
  announced: string | null;
}>;

/** Everything that a case has seen. */
export type Observation = Readonly<{
  hasBug: boolean;
  /** The disturbed command, and then the commands that continued it. */
  endings: readonly Ending[];
  /** The statuses of second commands on the correct store. */
  neighbours: readonly Ending['status'][];
  /** Why the run of the last answer did not replay; null: it did, or there is none. */
  replayProblem: string | null;
  leftProcesses: readonly string[];
  /** What has used up the time of a cancelled job. */
  delays: readonly string[];
}>;

/** The rules that a case has broken. Each line has the name of a rule, a colon and the details. */
export function breachesOf(seen: Observation): string[] {
  const { hasBug, endings, neighbours, replayProblem, leftProcesses, delays } = seen;
  const announced = endings.find((ending) => ending.announced !== null)?.announced;
  const isReported = endings.some(hasFailure);
  // A night that was cut short is continued. One that has ended by itself may be followed by a new one.
  const final = endings.find(({ status, isCancelled, runs }) => status !== 'killed' && !isCancelled && runs !== null);
  const isSuspected = announced !== undefined || isReported;
  const statuses = endings.map(({ status }) => status);
  return [
    hasBug &&
      isSuspected &&
      !hasFailure(final ?? endings.at(-1)) &&
      `lost: the failure from ${announced ?? 'an earlier answer'} is not in the final answer`,
    replayProblem !== null && `no replay: ${replayProblem}`,
    !hasBug &&
      (isSuspected || statuses.includes(1)) &&
      `accused: the store is correct, but ${announced ?? 'an answer'} blames it`,
    neighbours.includes(1) && 'accused: the second command blames a correct store',
    [...statuses, ...neighbours].includes('hung') && 'hung: a command did not end',
    delays.length > 0 && `late: ${delays.join('; ')}`,
    leftProcesses.length > 0 && `left over: ${leftProcesses.join('; ')}`,
    ...endings.flatMap((ending, index) => breachesOfEnding(ending, `command ${index + 1}`)),
  ].filter((breach) => breach !== false);
}

function breachesOfEnding(ending: Ending, name: string): readonly (string | false)[] {
  const { status, isCancelled, runs, reports, announced } = ending;
  if (status === 'killed' || status === 'hung') return [];
  const isFailing = announced !== null || hasFailure(ending);
  const isCancelledNight = isCancelled && Object.keys(reports).length > 0;
  const wrong = Object.entries(reports)
    .filter(([, state]) => (hasFailure(ending) ? state !== 'with failure' : isCancelled && state === 'missing'))
    .map(([file, state]) => `${file} is ${state}`);
  return [
    status === 0 &&
      (isFailing || isCancelled) &&
      `green: ${name} has status 0 after ${isFailing ? 'a failure' : 'SIGTERM'}`,
    isCancelledNight &&
      (runs === null || status > 2) &&
      `no answer: ${name} is a cancelled night, with status ${status}`,
    wrong.length > 0 && `no report: after ${name}, ${wrong.join(' and ')}`,
  ];
}

function hasFailure(ending: Ending | undefined): boolean {
  return (ending?.runs ?? []).length > 0;
}
