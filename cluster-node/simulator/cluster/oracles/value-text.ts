import { noOp } from '#cluster-node';

/** Formats a value for a violation message. The no-op needs a name, because it is the empty string. */
export function valueText(value: string): string {
  return value === noOp ? 'a no-op' : value;
}
