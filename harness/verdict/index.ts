/**
 * Decides whether a command that makes many runs ends green: a hunt, a night, a test file, a retest or a certificate. The command lists
 * the proofs that it wants, each run yields its evidence, and one function compares them.
 *
 * Entry point: `verdictOf`. docs/contributing/evidence.md explains the rules.
 *
 * Invariant: only evidence meets a demand. An excuse takes a violation off the red list, and does nothing else.
 */

export { askedFaults } from './asked-faults.ts';
export { type Evidence, hinderedIn, noEvidence, together, type WantedProof } from './evidence.ts';
export { evidenceOfCommand } from './evidence-of-command.ts';
export { evidenceOfRun, evidenceOfVerdict } from './evidence-of-run.ts';
export { anyFault, effectSubject, heldThreads, isTurnSubject, partSubject } from './subjects.ts';
export {
  type CommandEvidence,
  type CommandVerdict,
  type CountedFinding,
  countedFinding,
  doubtFields,
  verdictOf,
} from './verdict-of.ts';
export { doubtHeadline, doubtText, type Headline, headlineText, untestedOf, untestedText } from './verdict-text.ts';
