import { OperatingError, visibleText } from '#foundation';

/** The error for something that a pod has sent or asked for. Anybody with `pods/exec` can speak for a pod. */
export function refused(what: string): OperatingError {
  return new OperatingError('POD_REFUSED', visibleText(`this machine refuses ${what}.`));
}
