import type { SimScenario } from '../scenario/index.ts';
import { leaveOut, messageList } from './leave-out.ts';
import { withExplicitMessages } from './make-explicit.ts';
import type { ScenarioTrials } from './trials.ts';

/** Delays to try for messages and syncs, the simplest first. */
const constantsMs = [1, 5, 0.2];
const seedsTried = 12;
/** With more message rules than this, the search for the relevant ones takes too long. */
const rulesMax = 20_000;

/**
 * Removes randomness from the network and the disks: all delays are equal, and nothing is lost. If the failure needs
 * some of the random decisions, they become message rules, and the unnecessary rules are removed.
 */
export async function calmNetwork(trials: ScenarioTrials): Promise<boolean> {
  if (isCalm(trials.best)) return false;
  if (await trials.acceptsOneOf(constantDelays(trials.best))) return true;
  const hasCalmDisk = await trials.acceptsOneOf(constantSyncs(trials.best));
  const hasLostLess = await trials.acceptsOneOf(withoutLosses(trials.best));
  return (await listDecisions(trials)) || hasCalmDisk || hasLostLess;
}

function isCalm({ network, disk }: SimScenario): boolean {
  const { delayMinMs, delayMaxMs, straggling, lost, duplicated } = network;
  const isEven = delayMinMs === delayMaxMs && disk.syncMinMs === disk.syncMaxMs;
  return isEven && straggling === 0 && lost === 0 && duplicated === 0;
}

/** Among all constant delays and seeds that still fail, takes the one that fails after the fewest events. */
export async function failSooner(trials: ScenarioTrials): Promise<boolean> {
  if (!isCalm(trials.best)) return false;
  let hasChanged = false;
  for (const candidate of constantDelays(trials.best)) {
    const { seed, network, disk } = candidate;
    if (await trials.accepts({ ...trials.best, seed, network, disk }, 'sooner')) hasChanged = true;
    if (trials.isOver) break;
  }
  return hasChanged;
}

/** The seed still affects timers and partial writes at a crash, so other seeds may work as well. */
function* constantDelays(scenario: SimScenario): Generator<SimScenario> {
  for (const { seed } of seeds(scenario)) {
    for (const delayMs of constantsMs) {
      for (const syncMs of constantsMs) {
        const network = { delayMinMs: delayMs, delayMaxMs: delayMs, straggling: 0, lost: 0, duplicated: 0 };
        yield { ...scenario, seed, network, disk: { syncMinMs: syncMs, syncMaxMs: syncMs } };
      }
    }
  }
}

function* constantSyncs(scenario: SimScenario): Generator<SimScenario> {
  for (const syncMs of constantsMs) yield { ...scenario, disk: { syncMinMs: syncMs, syncMaxMs: syncMs } };
}

function* withoutLosses(scenario: SimScenario): Generator<SimScenario> {
  const { network } = scenario;
  if (network.lost === 0 && network.duplicated === 0 && network.straggling === 0) return;
  for (const { seed } of seeds(scenario)) {
    yield { ...scenario, seed, network: { ...network, lost: 0, duplicated: 0, straggling: 0 } };
  }
}

function* seeds(scenario: SimScenario): Generator<SimScenario> {
  yield scenario;
  for (let seed = 1; seed <= seedsTried; seed += 1) yield { ...scenario, seed };
}

/**
 * First converts only lost and late messages to rules, on a network with constant delays. If that is not enough, converts all
 * delays.
 */
async function listDecisions(trials: ScenarioTrials): Promise<boolean> {
  const { network } = trials.best;
  const late = 2 * network.delayMaxMs;
  for (const delayMs of [...constantsMs, network.delayMinMs]) {
    const all = withExplicitMessages(trials, delayMs);
    if (all.messages.length > rulesMax) return false;
    const striking = all.messages.filter(({ action }) => action.kind !== 'delay' || action.byMs > late);
    const candidates = [{ ...all, messages: striking }, all];
    if (!(await trials.acceptsOneOf(candidates))) continue;
    await leaveOutKinds(trials);
    await leaveOut(trials, messageList);
    return true;
  }
  return false;
}

/** Removes all rules for one kind of message in one step, since most kinds are irrelevant. */
async function leaveOutKinds(trials: ScenarioTrials): Promise<void> {
  for (const kind of new Set(trials.best.messages.map(({ match }) => match.kind))) {
    const messages = trials.best.messages.filter(({ match }) => match.kind !== kind);
    await trials.accepts({ ...trials.best, messages });
  }
}
