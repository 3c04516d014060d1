/**
 * How a case uses the machine.
 *
 * - `computing`: it only simulates or computes, so it keeps a core busy and bears any neighbour.
 * - `waiting`: its real nodes mostly wait. They bear one neighbour, but no busy machine.
 * - `alone`: it needs both cores, or changes something that other cases use.
 */
export type CaseKind = 'computing' | 'waiting' | 'alone';

/** The tests of a case are in `NAME.acceptance.test.ts`. `seconds`: its duration on a machine with two cores. */
export type Case = Readonly<{ name: string; kind: CaseKind; seconds: number; subject: string }>;

/** The whole suite has to fit into this time. */
export const suiteSecondsMax: number = 160 * 60;

const rows: readonly (readonly [name: string, kind: CaseKind, seconds: number, subject: string])[] = [
  ['antithesis', 'computing', 80, 'a set-up that was written for Antithesis'],
  ['arm64', 'computing', 1120, 'simulations on an emulated arm64 machine'],
  ['as-in-docker', 'waiting', 190, 'containers behave alike in Docker and in the simulator'],
  ['bug-score', 'computing', 400, 'hunts find the planted bugs in about as many runs as the committed score'],
  ['built-in-node-docker', 'waiting', 200, 'the built-in node in containers'],
  ['checkout-installation', 'computing', 80, 'a fresh checkout installs and builds itself'],
  ['compose-endings', 'waiting', 60, 'Compose runs that do not start, are interrupted or are killed'],
  ['compose-features', 'waiting', 90, 'a larger Compose project, and the contract of its nodes'],
  ['container-life', 'waiting', 20, 'a restart in Docker keeps and loses what a simulated one does'],
  ['crossed-checks', 'computing', 840, 'each key that judges something, in a run, a hunt and a retest'],
  ['declared-checks', 'computing', 280, 'each declared check, with a correct store and with one that hides its bug'],
  ['docker-engines', 'alone', 360, 'Docker 20.10 and 26, and the containerd image store with Compose 5'],
  ['dqlite-story', 'computing', 210, 'the page about dqlite, from the hunt to the patch'],
  ['endless-loops', 'waiting', 130, 'nodes, clients and supervisors that never end'],
  ['findings-docker', 'waiting', 970, 'the track record: the bugs that need Docker'],
  ['findings-simulated', 'computing', 460, 'the track record: the simulated bugs; and Patroni'],
  ['findings-weak-settings', 'waiting', 720, 'a weak setting of each bundled database that no other test starts'],
  ['fresh-machine', 'alone', 570, '"npm start" and "npm test" in a bare Debian 12'],
  ['fuzzers', 'computing', 30, 'the two programs of "npm run fuzz"'],
  ['kubernetes-guest', 'alone', 340, 'rights, security levels and leftovers in a real cluster'],
  ['kubernetes-nodes', 'alone', 560, 'nodes in the pods of a real cluster'],
  ['kubernetes-workers', 'alone', 660, 'hunts and nightly runs on the workers of a real cluster'],
  ['laptop-certify', 'waiting', 90, 'a certificate in Docker, without root and without the simulator'],
  ['laptop-guides', 'waiting', 270, 'a night and a Compose file as the guides print them, without root, on Docker 28'],
  ['laptop-nightly', 'waiting', 110, 'a red and a green night in Docker, without root and without the simulator'],
  ['laptop-replay', 'waiting', 110, 'a failure and its fix in Docker, without root and without the simulator'],
  ['laptop-rollout', 'computing', 540, 'the certificate of the guide, without root'],
  ['manual', 'waiting', 820, 'the pages of the manual that the long tests leave out'],
  ['moved-from-a-mac', 'alone', 140, 'simulations of a command that believes that it runs on macOS'],
  ['moved-simulations', 'computing', 100, 'simulations that move into a privileged container'],
  ['named-processes', 'waiting', 60, 'exits of named processes in containers'],
  ['newest-programs', 'waiting', 240, 'compilers, tools and servers in their newest versions, on Debian 13'],
  ['node-versions', 'waiting', 220, 'the package on the oldest and the newest Node'],
  ['package-managers', 'waiting', 130, 'the package with pnpm, Yarn and the oldest Vitest'],
  ['paxos-searches', 'computing', 670, 'random and exhaustive searches of the built-in node'],
  ['quorum-border', 'computing', 280, 'nodes break exactly where the calculation of quorums says so'],
  ['races', 'computing', 60, 'hunts for races between threads'],
  ['roles', 'waiting', 130, 'roles as processes, in Docker and from a Compose file'],
  ['rollout', 'computing', 610, 'whole certificates of safe quorums'],
  ['runbooks', 'waiting', 300, 'the printed runbooks, pasted into a shell beside real servers under load'],
  ['same-verdicts', 'alone', 1250, 'correct and broken services get the same verdicts in Docker and in the simulator'],
  ['simulated-images', 'computing', 70, 'images and Compose files in the simulator'],
  ['simulated-programs', 'computing', 100, 'programs of many kinds in the simulator'],
  ['simulated-systems', 'computing', 100, 'the bundled systems repeat in the simulator'],
  ['spoken-clusters', 'computing', 90, 'a cluster of a Compose file gets a bundled client'],
  ['struck-places', 'computing', 90, 'shrinking and retesting a finding at a failpoint'],
  ['travelling-runs', 'computing', 90, 'failing runs that another user repeats with the package'],
  ['unrepeatable-runs', 'computing', 30, 'a hunt of a system whose runs do not repeat'],
  ['upgraded-images', 'waiting', 70, 'the fault "upgrade" in Docker'],
];

/** The cases of the whole suite. */
export const cases: readonly Case[] = rows.map(([name, kind, seconds, subject]) => ({
  name,
  kind,
  seconds,
  subject,
}));

/** A case that takes longer hangs, and fails. The factor allows for a slow and busy machine. */
export function secondsMax({ seconds }: Case): number {
  return 4 * seconds + 120;
}

/** The case with this name, or those whose names begin with these words: `kubernetes` names three. */
export function casesNamed(words: string): readonly Case[] {
  return cases.filter(({ name }) => `${name}-`.startsWith(`${words}-`));
}

/** Relative to the project's directory. */
export function caseFile({ name }: Case): string {
  return `dev/acceptance/${name}.acceptance.test.ts`;
}
