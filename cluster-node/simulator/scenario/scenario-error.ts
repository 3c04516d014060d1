/** An invalid scenario file. The message is one line that names the place and the expected value. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  readonly code = 'SCENARIO_MALFORMED';
}
