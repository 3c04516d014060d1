/**
 * How easily a bug shows: it has `failed` in so many `tries` of these `steps`. An entry of `known` has it as `fails`, such as
 * `2/9 after partition + aimed kill`. A step is the name of a fault, after the words for what else it needs.
 */
export type Ease = Readonly<{ failed: number; tries: number; steps: readonly string[] }>;

export const easePattern: RegExp = /^(\d+)\/(\d+) after ([\w:@. -]+(?: \+ [\w:@. -]+)*)$/;

export function easeText({ failed, tries, steps }: Ease): string {
  return `${failed}/${tries} after ${steps.join(' + ')}`;
}

/** Null: the text is not one of `easeText`. */
export function parseEase(text: string): Ease | null {
  const [, failed = 0, tries = 0, steps = ''] = easePattern.exec(text) ?? [];
  const ease = { failed: Number(failed), tries: Number(tries), steps: steps.split(' + ') };
  return ease.failed > 0 && ease.failed <= ease.tries ? ease : null;
}
