import { randomBytes } from 'node:crypto';
import { compareOffsets, type Message, type Offset, offsetOf, type PollAnswer, pollAnswer } from '#checker';
import { errorMessage, waitUntil } from '#foundation';
import { within } from '../clients/session-endpoint.ts';
import type { Session } from '../definition.ts';

/** A failed trial operation. `isLasting`: another attempt would end the same way. */
export type FailedLogTrial = Readonly<{ f: string; what: string; isLasting?: boolean }>;

const answerTimeoutMs = 3_000;
/** A server that deletes quickly may name a new start in each answer. */
const startsMax = 5;

/**
 * Sends messages and polls them before the faults begin. This detects definitions that read the wrong part of an answer, or whose polls
 * begin after their offset, which would make a correct system look invalid. Polls may lag for as long as in a run. `open` gives a new
 * client. Returns null on success.
 */
export async function tryLog(
  open: () => Session,
  hasCommits: boolean,
  timeoutMs = 22_000,
): Promise<FailedLogTrial | null> {
  const log = { key: `trial-${randomBytes(4).toString('hex')}`, values: [], hasCommits };
  let failed: FailedLogTrial | null = null;
  await waitUntil(
    async () => {
      const session = open();
      failed = await new Attempt(session, log).run().finally(() => session.close?.());
      return failed === null || failed.isLasting === true;
    },
    { timeoutMs, everyMs: 500 },
  );
  return failed;
}

/** All attempts use one log. `values`: those that they have tried to send. */
type TrialLog = Readonly<{ key: string; values: unknown[]; hasCommits: boolean }>;

/** It asks for little, because lost and repeated messages are for the run to find. */
class Attempt {
  readonly #session: Session;
  readonly #log: TrialLog;
  /** The latest operation, and its result. */
  #f = 'send';
  #result: unknown;

  constructor(session: Session, log: TrialLog) {
    this.#session = session;
    this.#log = log;
  }

  async run(): Promise<FailedLogTrial | null> {
    const { values, hasCommits } = this.#log;
    try {
      for (let count = 0; count < 3; count += 1) {
        values.push(101 + values.length);
        if (offsetOf(await this.#perform('send', values.at(-1))) === null) return this.#wrong('an offset');
      }
      const [offset] = (await this.#oldest()).find(([, value]) => values.includes(value)) ?? [];
      if (offset === undefined)
        return this.#wrong(`[OFFSET,VALUE] for the values 101 to ${100 + values.length}, which were sent`);
      return (await this.#tryFrom(offset)) ?? (hasCommits ? await this.#tryCommit(offset) : null);
    } catch (error) {
      return { f: this.#f, what: `${this.#f} failed: ${errorMessage(error)}` };
    }
  }

  /** The first messages that the server still has. */
  async #oldest(): Promise<readonly Message[]> {
    let answer = await this.#poll(0);
    for (let count = 0; answer.start !== null && count < startsMax; count += 1) answer = await this.#poll(answer.start);
    return answer.messages;
  }

  /** One message that a poll passes over may be a bug of the system. So this objects only if the next one is passed over too. */
  async #tryFrom(offset: Offset): Promise<FailedLogTrial | null> {
    let next: Offset | undefined;
    await soon(async () => {
      const { messages, start } = await this.#poll(offset);
      next = start ?? firstFrom(messages, offset);
      return next !== undefined;
    });
    if (next === undefined || compareOffsets(next, offset) === 0 || pollAnswer(this.#result)?.start !== null)
      return null;
    const { messages, start } = await this.#poll(next);
    if (start !== null || compareOffsets(firstFrom(messages, next) ?? offset, next) === 0) return null;
    const what = `the polls from offset ${offset} and from offset ${next} each left out the message at that offset, but a poll has to include it`;
    return { f: 'poll', what, isLasting: true };
  }

  async #tryCommit(offset: Offset): Promise<FailedLogTrial | null> {
    await this.#perform('commit', offset);
    const isCommitted = async (): Promise<boolean> =>
      compareOffsets(offsetOf(await this.#perform('committed', null)) ?? 0, offset) === 0;
    return (await soon(isCommitted)) ? null : this.#wrong(`${offset}, which was committed`);
  }

  /** A malformed result has no messages. */
  async #poll(from: Offset): Promise<PollAnswer> {
    return pollAnswer(await this.#perform('poll', { from })) ?? { messages: [], start: null };
  }

  async #perform(f: string, value: unknown): Promise<unknown> {
    this.#f = f;
    this.#result = await within(this.#session.perform(f, value, this.#log.key), answerTimeoutMs, {
      message: `no response within ${answerTimeoutMs} ms`,
    });
    return this.#result;
  }

  #wrong(expected: string): FailedLogTrial {
    return { f: this.#f, what: `${this.#f} returned ${JSON.stringify(this.#result)} instead of ${expected}` };
  }
}

/** The lowest offset among the messages that is not before `from`. A poll may repeat earlier ones. */
function firstFrom(messages: readonly Message[], from: Offset): Offset | undefined {
  const offsets = messages.map(([offset]) => offset).filter((offset) => compareOffsets(offset, from) >= 0);
  return offsets.toSorted(compareOffsets)[0];
}

function soon(holds: () => Promise<boolean>): Promise<boolean> {
  return waitUntil(holds, { timeoutMs: 2_000, everyMs: 100 });
}
