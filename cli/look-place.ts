import type { LookPlace } from '#definitions';
import { visibleText } from '#foundation';
import { Interrupts } from './interrupts.ts';
import { say } from './print.ts';

/** A look reports on the terminal, and Ctrl-C ends it. */
export function lookPlace({ environment, store }: Pick<LookPlace, 'environment' | 'store'>): LookPlace {
  return {
    environment,
    store,
    say: (line) => say(visibleText(line)),
    interrupts: () => new Interrupts(say, { stopping: 'stopping: removing the services' }),
  };
}
