import type { Completion, PlannedOp } from '#interfaces';
import { applied } from './model-paxos.ts';
import type { ModelParts } from './play-scenes.ts';

export type LogMistake =
  | `is one ${'promise' | 'vote' | 'fast vote'} short`
  | `picks ${'the lowest round' | 'any value of a fast round'}`
  | `picks by a threshold, or else ${'the first' | 'the last' | 'no'} vote`
  | `syncs no ${'promise' | 'vote'}`
  | 'answers before it syncs'
  | 'votes below a promise'
  | 'votes twice in a fast round'
  | 'votes again in a fast round after a restart'
  | 'reports no vote behind a hole'
  | 'stops its recovery at a hole'
  | 'counts an old promise'
  | 'applies its own vote'
  | 'reads from its own state while it leads';

type Command = PlannedOp | 'nothing';
type Vote = Readonly<{ instance: number; round: number; value: Command }>;

const [tickMs, recoveryMs, electionMs, syncMs] = [100, 300, 500, 2];
/** A round is a counter times this, plus the number of its owner. */
const roundStep = 100;

/**
 * A node of a Paxos with a leader and a log, which may make one mistake. It follows examples/systems/fast-paxos: a leader that hears a fast
 * quorum opens its round for all nodes, counts the votes, and recovers from a collision in a new round.
 */
export class ModelLogNode {
  leads = false;
  readonly #name: string;
  readonly #parts: ModelParts<ModelLogNode>;
  readonly #mistake: LogMistake | null;
  /** The promises, votes and choices. Those from `#synced` on are lost with the power. */
  readonly #journal: (number | Vote | Omit<Vote, 'round'>)[] = [];
  #synced = 0;
  #memory = emptyMemory();

  constructor(name: string, parts: ModelParts<ModelLogNode>, mistake: LogMistake | null) {
    [this.#name, this.#parts, this.#mistake] = [name, parts, mistake];
    this.restart('kill');
  }

  restart(ending: 'kill' | 'power'): void {
    if (ending === 'power') this.#journal.length = this.#synced;
    [this.#memory, this.leads] = [emptyMemory(), false];
    for (const record of this.#journal) this.#remember(record);
    if (this.#makes('votes again in a fast round after a restart')) this.#memory.usedRounds.clear();
    this.#apply();
    this.#postponeElection();
    this.#tick();
  }

  perform(op: PlannedOp, answer: (completion: Completion) => void): void {
    if (op.f === 'read' && this.leads && this.#makes('reads from its own state while it leads'))
      return answer(applied(op, this.#memory.state.get(op.key) ?? null)[1]);
    this.#memory.waiting.set(op, answer);
    this.#submit(op);
  }

  #submit(value: Command): void {
    const own = this.#memory;
    const round = own.openRound;
    if (round === null) return this.#send(own.leader ?? this.#name, (node) => node.#onPropose(value));
    const instance = Math.max(own.free, own.applied + 1);
    own.sent.set(instance, value);
    own.free = instance + 1;
    this.#sendAll((node) => node.#onAccept({ instance, round, value }, true));
  }

  #admits(round: number): boolean {
    const own = this.#memory;
    const { promised } = own;
    if (round < promised) this.#send(this.#ownerOf(round), (node) => node.#onRefusal(promised));
    else if (own.round !== null && round > own.round) this.#stepDown();
    return round >= promised;
  }

  #onPrepare(round: number, first: number): void {
    if (!this.#admits(round)) return;
    const own = this.#memory;
    this.#postponeElection();
    own.openRound = null;
    if (round > own.promised) this.#persist(round, !this.#makes('syncs no promise'));
    const votes = [...own.votes.values()].filter(({ instance }) => instance >= first);
    const told = votes.filter(
      ({ instance }) =>
        instance === first || own.votes.has(instance - 1) || !this.#makes('reports no vote behind a hole'),
    );
    this.#send(this.#ownerOf(round), (node) => node.#onPromise(this.#name, round, told));
  }

  #onAccept(proposal: Vote, isFast: boolean): void {
    const { instance, round } = proposal;
    if (!this.#makes('votes below a promise') && !this.#admits(round)) return;
    const own = this.#memory;
    own.free = Math.max(own.free, instance + 1);
    if (own.usedRounds.get(instance) !== round || (isFast && this.#makes('votes twice in a fast round')))
      this.#persist(proposal, !this.#makes('syncs no vote'));
    const vote = own.votes.get(instance) ?? proposal;
    this.#send(this.#ownerOf(round), (node) => node.#onVote(this.#name, vote, isFast));
  }

  #onHeartbeat(round: number, openFrom: number | null): void {
    if (!this.#admits(round)) return;
    const own = this.#memory;
    this.#postponeElection();
    const voted = [...own.votes.values()].flatMap((vote) => (vote.round === round ? vote.instance + 1 : []));
    if (openFrom !== null && own.openRound !== round) own.free = Math.max(openFrom, ...voted);
    [own.leader, own.openRound] = [this.#ownerOf(round), openFrom === null ? null : round];
    const { applied: upTo } = own;
    this.#send(own.leader, (node) => node.#onAlive(this.#name, upTo));
  }

  #onAlive(from: string, upTo: number): void {
    const own = this.#memory;
    own.heardAtMs.set(from, this.#nowMs);
    for (let instance = upTo + 1; instance <= own.applied; instance += 1) {
      const value = own.chosen.get(instance) ?? 'nothing';
      this.#send(from, (node) => node.#onChosen(instance, value));
    }
  }

  #onRefusal(promised: number): void {
    const own = this.#memory;
    if (own.round === null || promised <= own.round) return;
    own.seen = Math.max(own.seen, promised);
    if (this.leads) this.#beginRound();
    else this.#stepDown();
  }

  #beginRound(): void {
    const own = this.#memory;
    const counter = Math.floor(Math.max(own.seen, own.promised) / roundStep) + 1;
    const round = counter * roundStep + this.#parts.acceptors.indexOf(this.#name);
    Object.assign(own, { round, phase: 'asking', promises: new Map(), first: own.applied + 1, beganAtMs: this.#nowMs });
    this.#onPrepare(round, own.first);
    this.#askForPromises(round, own.first);
  }

  #askForPromises(round: number, first: number): void {
    this.#sendAll((node) => node.#onPrepare(round, first));
  }

  #onPromise(from: string, round: number, votes: readonly Vote[]): void {
    const own = this.#memory;
    if ((round !== own.round && !this.#makes('counts an old promise')) || own.phase !== 'asking') return;
    if (!own.promises.has(from)) own.promises.set(from, votes);
    own.heardAtMs.set(from, this.#nowMs);
    if (own.promises.size < this.#parts.sizes.phase1 - Number(this.#makes('is one promise short'))) return;
    const reported = Map.groupBy([...own.promises.values()].flat(), ({ instance }) => instance);
    this.leads = true;
    Object.assign(own, { phase: 'classic', beganAtMs: this.#nowMs, next: own.first });
    [own.proposals, own.tallies] = [new Map(), new Map()];
    while (own.next <= Math.max(...reported.keys())) {
      if (!reported.has(own.next) && this.#makes('stops its recovery at a hole')) break;
      this.#onPropose(this.#pick(reported.get(own.next) ?? []));
    }
    this.#sendHeartbeat();
    for (const value of own.queued.splice(0)) this.#onPropose(value);
  }

  #pick(votes: readonly Vote[]): Command {
    const rounds = votes.map(({ round }) => round);
    const round = this.#makes('picks the lowest round') ? Math.min(...rounds) : Math.max(...rounds);
    const groups = [
      ...Map.groupBy(
        votes.filter((vote) => vote.round === round),
        ({ value }) => value,
      ),
    ];
    if (this.#mistake?.startsWith('picks by a threshold') === true && groups.length > 1) {
      const { phase1, fast } = this.#parts.sizes;
      const kept = groups.find(([, same]) => same.length >= phase1 + fast - this.#parts.acceptors.length);
      const other = this.#mistake.includes('first') ? groups[0] : groups.at(-1);
      return kept?.[0] ?? (this.#mistake.includes('no vote') ? undefined : other?.[0]) ?? 'nothing';
    }
    if (!this.#makes('picks any value of a fast round')) groups.sort(([, one], [, other]) => other.length - one.length);
    return groups[0]?.[0] ?? 'nothing';
  }

  #onPropose(value: Command): void {
    const own = this.#memory;
    if (own.phase === 'fast' && own.openRound === own.round) return this.#submit(value);
    if (own.phase !== 'classic' || own.round === null) return void (this.leads && own.queued.push(value));
    const proposal = { instance: own.next++, round: own.round, value };
    own.proposals.set(proposal.instance, proposal);
    this.#sendAll((node) => node.#onAccept(proposal, false));
  }

  #onVote(from: string, { instance, round, value }: Vote, isFast: boolean): void {
    const own = this.#memory;
    if (round !== own.round || (own.chosen.has(instance) && !own.proposals.has(instance))) return;
    if (own.tallies.size === 0) own.progressAtMs = this.#nowMs;
    const tally = own.tallies.get(instance) ?? new Map<string, Command>();
    own.tallies.set(instance, tally.set(from, value));
    const { classic, fast } = this.#parts.sizes;
    const needed =
      (isFast ? fast : classic) - Number(this.#makes(isFast ? 'is one fast vote short' : 'is one vote short'));
    if ([...tally.values()].filter((one) => one === value).length < needed) return;
    own.tallies.delete(instance);
    own.proposals.delete(instance);
    this.#sendAll((node) => node.#onChosen(instance, value));
  }

  #onChosen(instance: number, value: Command): void {
    const own = this.#memory;
    const vote = this.#makes('applies its own vote') ? own.votes.get(instance) : undefined;
    if (!own.chosen.has(instance)) this.#persist({ instance, value: vote?.value ?? value }, false);
    this.#apply();
  }

  #apply(): void {
    const own = this.#memory;
    for (let value = own.chosen.get(own.applied + 1); value !== undefined; value = own.chosen.get(own.applied + 1)) {
      [own.applied, own.progressAtMs] = [own.applied + 1, this.#nowMs];
      if (value !== 'nothing') {
        const [next, completion] = applied(value, own.state.get(value.key) ?? null);
        own.state.set(value.key, next);
        own.waiting.get(value)?.(completion);
      }
      const sent = own.sent.get(own.applied) ?? value;
      if (sent !== value) this.#submit(sent);
    }
  }

  #tick(): void {
    this.#parts.network.timer(this.#name, tickMs, () => this.#tick());
    const own = this.#memory;
    const { classic, fast } = this.#parts.sizes;
    const ageMs = this.#nowMs - own.beganAtMs;
    if (!this.leads || own.round === null) return void (this.#nowMs > own.electionAtMs && this.#beginRound());
    if (ageMs > 2 * electionMs && (own.phase === 'asking' || this.#answering(2 * electionMs) < classic))
      return this.#stepDown();
    if (own.phase === 'asking') return this.#askForPromises(own.round, own.first);
    const isOpen = own.tallies.size + own.queued.length > 0 || own.chosen.size > own.applied;
    if (own.phase === 'fast' && isOpen && this.#nowMs - own.progressAtMs > recoveryMs) return this.#beginRound();
    if (own.phase === 'classic' && fast > 0 && ageMs > recoveryMs && this.#answering(recoveryMs) >= fast)
      [own.phase, own.progressAtMs] = ['fast', this.#nowMs];
    this.#sendHeartbeat();
    for (const proposal of own.proposals.values()) this.#sendAll((node) => node.#onAccept(proposal, false));
  }

  #sendHeartbeat(): void {
    const { round, phase, next } = this.#memory;
    if (round !== null) this.#sendAll((node) => node.#onHeartbeat(round, phase === 'fast' ? next : null));
  }

  #answering(ms: number): number {
    return (
      1 + [...this.#memory.heardAtMs].filter(([node, atMs]) => node !== this.#name && this.#nowMs - atMs < ms).length
    );
  }

  #stepDown(): void {
    this.leads = false;
    Object.assign(this.#memory, { round: null, phase: null, queued: [] });
    this.#postponeElection();
  }

  #postponeElection(): void {
    this.#memory.electionAtMs = this.#nowMs + electionMs * (1 + this.#parts.network.rng.fraction());
  }

  #persist(record: number | Vote | Omit<Vote, 'round'>, syncs: boolean): void {
    const length = this.#journal.push(record);
    this.#remember(record);
    const sync = (): void => void (this.#synced = Math.max(this.#synced, length));
    if (syncs && this.#makes('answers before it syncs')) this.#parts.network.timer(this.#name, syncMs, sync);
    else if (syncs) sync();
  }

  #remember(record: number | Vote | Omit<Vote, 'round'>): void {
    const own = this.#memory;
    if (typeof record === 'number') own.promised = record;
    else if (!('round' in record)) own.chosen.set(record.instance, record.value);
    else {
      own.promised = Math.max(own.promised, record.round);
      own.votes.set(record.instance, record);
      own.usedRounds.set(record.instance, record.round);
    }
  }

  #sendAll(deliver: (node: ModelLogNode) => void): void {
    for (const node of this.#parts.acceptors) this.#send(node, deliver);
  }

  #send(to: string, deliver: (node: ModelLogNode) => void): void {
    const node = this.#parts.nodes.get(to);
    if (node !== undefined) this.#parts.network.send(this.#name, to, () => deliver(node));
  }

  #ownerOf(round: number): string {
    return this.#parts.acceptors[round % roundStep] ?? '';
  }

  get #nowMs(): number {
    return this.#parts.network.nowNs() / 1e6;
  }

  #makes(mistake: LogMistake): boolean {
    return this.#mistake === mistake;
  }
}

/** All that a node loses when it ends. */
function emptyMemory() {
  return {
    promised: 0,
    votes: new Map<number, Vote>(),
    usedRounds: new Map<number, number>(),
    chosen: new Map<number, Command>(),
    applied: 0,
    state: new Map<unknown, unknown>(),
    waiting: new Map<Command, (completion: Completion) => void>(),
    leader: null as string | null,
    openRound: null as number | null,
    free: 1,
    sent: new Map<number, Command>(),
    round: null as number | null,
    seen: 0,
    phase: null as 'asking' | 'classic' | 'fast' | null,
    promises: new Map<string, readonly Vote[]>(),
    proposals: new Map<number, Vote>(),
    tallies: new Map<number, Map<string, Command>>(),
    heardAtMs: new Map<string, number>(),
    queued: [] as Command[],
    first: 1,
    next: 1,
    beganAtMs: 0,
    progressAtMs: 0,
    electionAtMs: 0,
  };
}
