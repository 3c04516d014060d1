/** The oracles and checks that can report a violation during a simulated run. */
export type OracleName =
  | 'agreement'
  | 'picking'
  | 'durability'
  | 'regression'
  | 'divergence'
  | 'early-answer'
  | 'report'
  | 'repetition'
  | 'reads'
  | 'snapshot'
  | 'irreplaceable'
  | 'progress-without-quorum';

/** Stops a simulated run at the event that broke a rule. */
export class OracleViolation extends Error {
  override readonly name = 'OracleViolation';
  readonly code = 'ORACLE_VIOLATION';
  /** The oracle or check that found the violation. */
  readonly oracle: OracleName;
  /** The node that broke the rule, if it is a single one. The message starts with it. */
  readonly node: string | undefined;
  /** What `fingerprintOf` gets (default: the message). Fingerprints are stored, so a reworded message has to keep these words. */
  readonly storedWords: string;

  constructor(oracle: OracleName, words: string, node?: string, storedWords?: string) {
    super(node === undefined ? words : `${node} ${words}`);
    this.storedWords = storedWords ?? this.message;
    this.node = node;
    this.oracle = oracle;
  }
}
