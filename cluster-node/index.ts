/**
 * The built-in system under test: a key-value store on Fast Flexible Paxos. It takes only fixes.
 *
 * Entry point: main.ts for a process, and `Replica` for the protocol.
 *
 * Invariant: whatever follows a `persist` leaves the node only after that record is on disk.
 */

export { Archive } from './adapters/archive.ts';
export { CompactingJournal, type ReplaceableJournal } from './adapters/compacting-journal.ts';
export { fileLines } from './adapters/file-lines.ts';
export { peerFrameBytesMax } from './adapters/peer-protocol.ts';
export { wholeJournal, wholeTrace } from './adapters/whole-files.ts';
export {
  type Answer,
  type ClientHello,
  type ClientOutcome,
  type ClientRequest,
  clientProtocolVersion,
  type Held,
  type KeyValueOperation,
  type ListElement,
  type MicroOperation,
  type MicroResult,
  type NodeToClient,
  type Scalar,
} from './client-protocol.ts';
export { encodeFrame, FrameError, FrameReader } from './framing.ts';
export {
  type DecodedInputs,
  decodeInputs,
  encodeInputFrame,
  endLine,
  headLine,
  InputsDamage,
  inputsDirectory,
  lineSeparator,
} from './input-codec.ts';
export {
  type DecodedJournal,
  decodeJournal,
  decodeJournalFrame,
  encodeJournalFrame,
  JournalDamage,
  type JournalFrame,
  journalFrames,
} from './journal-codec.ts';
export { type Bug, bugs, type Mutant, mutantNamed, mutants } from './mutants/index.ts';
export { sizes } from './mutants/mutant.ts';
export { type NodeOptions, type NodeSettings, parseNodeOptions } from './node-options.ts';
export { hasFastRounds } from './node-quorums.ts';
export { parseMessage } from './parse-message.ts';
export type { JournalStorage, NodeClock } from './ports.ts';
export type { ReadMode, ReplicaConfiguration, RoundsBy } from './protocol/configuration.ts';
export { highestRound, type Pick, pickValue, type Reports } from './protocol/decide.ts';
export type { Effect, ReplicaEvent } from './protocol/effects.ts';
export { InstanceMap } from './protocol/instance-map.ts';
export type { Message } from './protocol/messages.ts';
export { changeCommand, quorumCommandText } from './protocol/quorum-changes.ts';
export type { ReadBasis } from './protocol/read-index.ts';
export type { JournalRecord } from './protocol/records.ts';
export { recoveryReporters } from './protocol/recovery-reporters.ts';
export { Replica } from './protocol/replica.ts';
export type { ReplicaDescription, ReplicaStatus } from './protocol/replica-status.ts';
export {
  isRound,
  noRound,
  type Round,
  type RoundKind,
  roundKind,
  roundNumber,
  roundOf,
  roundOwner,
  roundStep,
  settingOf,
} from './protocol/round.ts';
export { roundWords } from './protocol/round-words.ts';
export { Rounds } from './protocol/rounds.ts';
export { paxosRules, type Rules } from './protocol/rules.ts';
export type { CommandOutcome, StateMachine } from './protocol/state-machine.ts';
export type { TraceEvent, TraceLine } from './protocol/trace-event.ts';
export { asValue, noOp, type Value, type Vote } from './protocol/value.ts';
export { defaultProtocolOptions, type ProtocolOptions, protocolChoices, rulesWith } from './protocol-options.ts';
export { type PastLife, type ReplayedBatch, replayLife } from './replay-life.ts';
export { exitAfterFailedSync, Runtime } from './runtime.ts';
export { decodeCommand, encodeCommand } from './state-machine/command.ts';
export { dataBugs } from './state-machine/data-bugs.ts';
export { KeyValueStore } from './state-machine/key-value-store.ts';
export { parseAnyTransaction, parseTransaction } from './state-machine/transaction.ts';
export type { NodeStatus } from './status.ts';
export { outcomeWords, sentenceWords, valueWords } from './value-words.ts';
