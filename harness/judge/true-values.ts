/** A stored history lacks the secrets, and a check may depend on them. So the command that makes a run also judges the true values. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryVerdict, Op } from '#checker';
import { cutSecrets, hiddenSecrets, isObject, orElse, readJson, type Secrets } from '#foundation';
import { hiddenNumber, opHider, type RunFiles, storeJson, valueSecrets } from '#harness/stored';
import type { RunFacts } from './run-facts.ts';

/** The values of a run that its history has in another form. They are only in memory. */
export class TrueValues {
  readonly secrets: Secrets;
  readonly #path: string;
  readonly #hide: (op: Op) => Op;
  readonly #values = new Map<number, string>();

  constructor(files: Pick<RunFiles, 'directory'>, secrets: Secrets = {}) {
    this.secrets = secrets;
    this.#path = pathIn(files);
    this.#hide = opHider(secrets);
  }

  take(op: Op): void {
    // A simulation may begin again.
    if (op.index === 0) this.#values.clear();
    if (this.#hide(op) === op) return;
    // The run itself reports a full disk.
    if (this.#values.size === 0) orElse(() => storeJson(this.#path, null), undefined);
    this.#values.set(op.index, JSON.stringify(op.value));
  }

  /** Null: the stored ones are true. */
  restored(ops: readonly Op[]): readonly Op[] | null {
    if (this.#values.size === 0) return null;
    return ops.map((op) => {
      const text = this.#values.get(op.index);
      return text === undefined ? op : { ...op, value: JSON.parse(text) };
    });
  }
}

/** `note`: for the evidence of the run. */
export type ClientsJudgement = Pick<RunFacts, 'selfTests'> & Readonly<{ clientsView: HistoryVerdict; note?: string }>;

type StoredHistory = Readonly<{
  files: Pick<RunFiles, 'directory'>;
  ops: readonly Op[];
  model: string;
  truth?: TrueValues | undefined;
}>;

const note =
  'The history was checked before its secrets were hidden. The stored one cannot be checked again, so that result is kept.';
const unjudged = 'the run ended before its history was checked, and secrets are hidden in it; make the run again';

/** Lets `judge` decide on the true values. If the stored `ops` give another result, the run keeps the true one for `check`. */
export async function judgeTrueValues(
  judge: (ops: readonly Op[]) => Promise<ClientsJudgement>,
  { files, ops, model, truth }: StoredHistory,
): Promise<ClientsJudgement> {
  const path = pathIn(files);
  const restored = truth?.restored(ops) ?? null;
  if (restored === null) {
    const kept = readJson(path) as ClientsJudgement | null | undefined;
    if (kept !== null) return kept ?? judge(ops);
    return { clientsView: { kind: 'unknown', model, reasons: [unjudged] }, selfTests: [] };
  }
  const secrets = valueSecrets(truth?.secrets);
  const [real, stored] = await Promise.allSettled([judge(restored), judge(ops)]);
  if (real.status === 'rejected') {
    if (real.reason instanceof Error) real.reason.message = hiddenSecrets(real.reason.message, cutSecrets(secrets));
    throw real.reason;
  }
  if (stored.status === 'fulfilled' && gistOf(stored.value) === gistOf(real.value)) {
    rmSync(path, { force: true });
    return stored.value;
  }
  const kept = { ...hiddenInResult(real.value, secrets), note };
  storeJson(path, kept);
  return kept;
}

/** The result of a check without secrets, also without those that it has cut short. */
export function hiddenInResult<Result>(result: Result, secrets: Secrets): Result {
  const [inTexts, inKeys] = [cutSecrets(secrets), valueSecrets(secrets)];
  const hidden = (value: unknown, isData: boolean): unknown => {
    if (typeof value === 'string') return hiddenSecrets(value, inTexts);
    if (typeof value === 'number') return hiddenNumber(value, inKeys);
    if (Array.isArray(value)) return value.map((part) => hidden(part, isData));
    if (!isObject(value)) return value;
    const entries = Object.entries(value).map(([key, part]) => {
      if (isData) return [hiddenSecrets(key, inKeys), hidden(part, true)];
      return [key, ownWords.test(key) ? part : hidden(part, dataKeys.test(key))];
    });
    return Object.fromEntries(entries);
  };
  return hidden(JSON.parse(JSON.stringify(result)), false) as Result;
}

const ownWords = /^(?:kind|type|f|model|checker|outcome|node|answeredBy)$/;
const dataKeys = /^(?:value|input|output|state)$/;

function gistOf({ clientsView, selfTests }: ClientsJudgement): string {
  return JSON.stringify([clientsView.kind, selfTests.map(({ outcome }) => outcome)]);
}

/** The file has `null` until the true values are judged. */
function pathIn({ directory }: Pick<RunFiles, 'directory'>): string {
  return join(directory, 'history-verdict.json');
}
