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

/** Stops a simulated run at the event that broke a rule. Stored fingerprints depend on its message; see `fingerprintOf`. */
export class OracleViolation extends Error {
  override readonly name = 'OracleViolation';
  readonly code = 'ORACLE_VIOLATION';
  /** The oracle or check that found the violation. */
  readonly oracle: OracleName;
  /** The node that broke the rule, if it is a single one. The message starts with it. */
  readonly node: string | undefined;

  constructor(oracle: OracleName, words: string, node?: string) {
    super(node === undefined ? words : `${node} ${words}`);
    this.node = node;
    this.oracle = oracle;
  }
}
