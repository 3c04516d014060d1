import { claimViolations, listed } from '#checker';
import { counted } from '#foundation';
import type { CollectedNode, SystemAudit } from '#interfaces';
import type { TightKinds } from '#nemesis';
import { type QuorumSystem, systemText, usesFastRounds } from '#quorums';
import { type ClaimFacts, claimFacts } from './claim-facts.ts';
import { claimedRun, type LoggedRun, type NodeClaims } from './claimed-run.ts';
import { type ContestedPicks, contestedText } from './contested-picks.ts';
import { instanceAtFault, instanceVotes } from './instance-votes.ts';
import { loggedVerdicts } from './logged-verdicts.ts';
import { storedClaims } from './read-claims.ts';
import { tightEvidence } from './tight-evidence.ts';

/** The part of an audit that comes from claims. */
export type ClaimsAudit = Pick<
  SystemAudit,
  'verdicts' | 'findings' | 'evidence' | 'table' | 'violation' | 'notJudged' | 'facts'
>;

export type AuditedClaims = Readonly<{
  quorums: QuorumSystem;
  /** The quorums to which rolling restarts changed the nodes. */
  later: readonly QuorumSystem[];
  /** The nodes that never vote (default: none). */
  nonVoters?: readonly string[] | undefined;
  tightKinds: TightKinds;
  /** Where the claims were looked for, such as `log`. */
  source: string;
  /** Whether any line of a node may be lost, not only the last ones. */
  isLossy: boolean;
  /** The acknowledged writes of which each began after the one before had ended (default: 0). */
  writesInTurn?: number;
  /** The number of keys that the clients used. Absent: the history is not known. */
  keys?: number;
}>;

/** Checks the claims that a run has collected. The acceptors among `files` are in the order of the nodes of the quorums. */
export async function auditClaims(files: readonly CollectedNode[], audited: AuditedClaims): Promise<ClaimsAudit> {
  const { quorums, later, nonVoters = [], tightKinds, source, isLossy } = audited;
  const nodes = await Promise.all(
    files.map(async ({ node, claims = null }): Promise<NodeClaims> => {
      return {
        node,
        claims: claims === null ? [] : await storedClaims(claims),
        mayLack: isLossy ? 'any' : 'end',
        isProposer: nonVoters.includes(node),
      };
    }),
  );
  const { keys, writesInTurn = 0 } = audited;
  const run = claimedRun(nodes, [quorums, ...later], keys === undefined ? null : { keys, writesInTurn });
  const { claims, tight: found, contestedPicks } = claimFacts(run);
  // An event is tight only for the quorums of its rounds, and logs do not say which those were.
  const counts = later.length === 0 ? found : { classic: 0, fast: 0 };
  const tight = { ...counts, ...tightKinds };
  const obstacle = obstacleTo(nodes, audited);
  const silent = run.traces.filter(({ state }) => state === 'missing').map(({ node }) => node);
  const all = loggedVerdicts(run, nodes).filter(({ checker }) => obstacle === null || checker === 'claims');
  // The checkers would only repeat that some claims are missing.
  const isIncomplete = run.traces.some(({ state }) => state !== 'complete');
  const verdicts = all.filter(
    ({ checker, verdict }) => !isIncomplete || checker === 'claims' || verdict.kind === 'invalid',
  );
  const gaps = [
    ...(obstacle === null ? unclaimedWrites(nodes, audited) : [obstacle]),
    ...(obstacle === null && silent.length > 0
      ? [
          `no claim of ${listed(silent)} was found in its ${source}, so its votes are unknown. Every node has to log its promises and votes`,
        ]
      : []),
    ...(obstacle === null && [quorums, ...later].every(usesFastRounds) && claims.decided.fast === 0
      ? [`fast rounds are on (${systemText(quorums)}), but nothing was decided in a fast round`]
      : []),
  ];
  const broken = instanceAtFault(verdicts, []);
  const table = broken === null ? null : instanceVotes(broken.instance, run, quorums);
  const isAccused = verdicts.some(({ verdict }) => verdict.kind === 'invalid');
  return {
    verdicts: verdicts.map((named) => {
      const [first] = claimViolations(named.verdict);
      if (first === undefined) return named;
      const instance = first.instance === undefined ? undefined : run.instanceText(first.instance);
      return { ...named, verdict: { ...named.verdict, claim: { node: first.node, line: first.record, instance } } };
    }),
    findings: [
      ...gaps.map((sentence) => ({ row: 'claims are missing', verdict: 'unknown' as const, sentence })),
      ...(isAccused ? restartNotes(nodes) : []).map((sentence) => ({
        row: 'restarts',
        verdict: 'valid' as const,
        sentence,
      })),
    ],
    evidence:
      obstacle === null
        ? [
            countsText(claims),
            ...(later.length === 0 ? tightEvidence(tight, quorums) : []),
            ...pickEvidence(contestedPicks),
          ]
        : [],
    table: { heading: 'Protocol', rows: rowsOf(claims, counts) },
    violation: broken === null || table === null ? null : { ...broken, ...table, ...nameOf(broken.instance, run) },
    notJudged: obstacle === null ? [...registerNotes(run), ...notJudged(claims, tight, later.length > 0)] : [],
    facts: { claims, tight, contestedPicks },
  };
}

/** Why no claim can be checked; null: they can. */
function obstacleTo(nodes: readonly NodeClaims[], { quorums, source }: AuditedClaims): string | null {
  const votes = nodes.flatMap(({ claims }) => claims.filter((claim) => claim.event === 'vote'));
  if (votes.length === 0) {
    return `no vote was found in the ${source} of any node, so votes were not checked. Compare "claims" in the definition with the lines that the nodes write, and have them flush each line`;
  }
  if (!usesFastRounds(quorums) || votes.some(({ kind }) => kind !== undefined)) return null;
  return `${systemText(quorums)} has fast rounds, but no vote says whether its round is fast, so votes were not checked. Add "kind" to the claims, or declare quorums without a fast size`;
}

/** Each write in turn needs a ballot of its own. Half are enough, because a write that changes nothing may need none. */
function unclaimedWrites(
  nodes: readonly NodeClaims[],
  { writesInTurn = 0, isLossy, source }: AuditedClaims,
): readonly string[] {
  const votes = nodes.flatMap(({ claims }) => claims.filter((claim) => claim.event === 'vote'));
  const ballots = new Set(votes.map(({ instance, key, round }) => JSON.stringify([instance, key, round]))).size;
  if (isLossy || 2 * ballots >= writesInTurn) return [];
  return [
    `${writesInTurn} writes were acknowledged one after the other, but the ${source} of the nodes has votes in only ${counted(ballots, 'ballot')}. Every node has to log all its votes`,
  ];
}

function nameOf(instance: number, { instanceText }: LoggedRun): Readonly<{ name?: string }> {
  return instanceText(instance) === String(instance) ? {} : { name: instanceText(instance) };
}

function registerNotes({ instances: { kind, reason }, elections }: LoggedRun): readonly string[] {
  if (kind !== 'registers') return [];
  return [
    ...(reason === null
      ? []
      : [`The instances were checked as registers that each round rewrites, as in CASPaxos, because ${reason}.`]),
    ...(elections.some(({ basis }) => basis !== undefined)
      ? []
      : ['No election names its "basis", so only the clients could notice a round that skips a chosen value.']),
  ];
}

function restartNotes(nodes: readonly NodeClaims[]): readonly string[] {
  const restarted = nodes
    .filter(({ claims, isProposer }) => isProposer !== true && claims.some(({ event }) => event === 'restart'))
    .map(({ node }) => node);
  if (restarted.length === 0) return [];
  return [
    `the run restarted ${listed(restarted)}. Paxos needs promises and votes on disk: if the nodes keep them only in memory, test without faults that end a node`,
  ];
}

function countsText({ promises, votes, choices, decided, decidingRounds }: ClaimFacts): string {
  const fast = decided.fast === 0 ? '' : ` and ${decided.fast} in fast ones`;
  const rounds = decidingRounds === 1 ? 'one round' : `${decidingRounds} different rounds`;
  return `The nodes logged ${promises} promises, ${votes} votes and ${choices} choices. ${decided.classic} instances were decided in classic rounds${fast}, in ${rounds}.`;
}

function pickEvidence(picks: ContestedPicks): readonly string[] {
  return picks.ofRounds + picks.splitVotes === 0 ? [] : [`The votes show ${contestedText(picks)}.`];
}

function notJudged(
  { promises, choices, votersMin, misfit }: ClaimFacts,
  tight: TightKinds & ClaimFacts['decided'],
  isChanged: boolean,
): readonly string[] {
  const hasVoters = votersMin.classic !== null || votersMin.fast !== null;
  return [
    ...(misfit === undefined ? [] : [`Picks and tight events may be missed, because ${misfit}.`]),
    ...(promises === 0 ? ['No promise was logged, so votes were not compared with promises.'] : []),
    ...(hasVoters
      ? []
      : [`No choice ${choices === 0 ? 'was logged' : 'names its voters'}, so the counting of votes was not checked.`]),
    ...(isChanged ? ['Tight events were not counted, because the quorums changed during the run.'] : []),
    ...tight.wanted
      .filter((kind) => tight[kind] === 0 && !isChanged)
      .map(
        (kind) =>
          `The claims show no tight event of a ${kind} round, so the quorums may not have been tested at their bound.`,
      ),
  ];
}

function rowsOf(
  { decided, decidingRounds, votersMin }: ClaimFacts,
  tight: ClaimFacts['decided'],
): readonly (readonly (string | number)[])[] {
  const fewest = Object.entries(votersMin).flatMap(([kind, count]) =>
    count === null ? [] : `${count} ${kind.replace('1', ' 1')}`,
  );
  return [
    ['decided in fast rounds', decided.fast],
    ['decided in classic rounds', decided.classic],
    ['rounds that decided', decidingRounds],
    ...(fewest.length === 0 ? [] : [['fewest voters counted', fewest.join(', ')]]),
    ['tight events', `${tight.classic} classic, ${tight.fast} fast`],
  ];
}
