import { UsageError } from '#foundation';
import type { YamlValue } from '#harness/plan';
import { FaultPlanError } from '#nemesis';

/** The error with the file and the line of `where`, if the file has caused it. */
export function located(where: YamlValue, error: unknown): unknown {
  const isOfFile = error instanceof UsageError || error instanceof FaultPlanError;
  return isOfFile ? where.error(error.message.replace(/^--(nemesis:?|system) /, '')) : error;
}

/** The result of `read`, whose errors are `located`. */
export function at<Value>(where: YamlValue, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    throw located(where, error);
  }
}
