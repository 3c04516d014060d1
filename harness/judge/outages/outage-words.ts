import { counted } from '#foundation';
import type { Outage } from '#interfaces';

/** Who did not serve what, and for how long. Such as `no send succeeded for 20 s after all faults had ended`. */
export function outageText(outage: Outage): string {
  const who = outage.nodes.join(', ');
  const span = `for ${Math.floor(outage.forMs / 1000)} s`;
  const after = `${span} after all faults had ended`;
  switch (outage.what) {
    case 'writes':
      return `the cluster took no write ${after}`;
    case 'operation': {
      const what =
        outage.request === undefined ? `no ${outage.name} succeeded` : `${who} did not serve ${outage.request}`;
      return `${what} ${outage.forMs < 1000 ? 'after all faults had ended' : after}`;
    }
    case 'answers':
      return `${who} answered nothing ${after}`;
    case 'ready':
      return `${who} did not pass its check "ready" ${after}`;
    case 'starts':
      return `${who} did not come back ${after}`;
    case 'failover':
      return `${who} took no write ${span}`;
    case 'reliance': {
      const away = `${joined(outage.without)} ${outage.by === 'pause' ? 'paused' : 'cut off'}`;
      const [head, core] = [`${outage.reliedOn.join(' or ')} has not recovered`, joined(outage.nodes)];
      return outage.isCured
        ? `${head}: for ${Math.floor((outage.forMs - outage.lastMs) / 1000)} s, ${core} took no write with ${away} briefly. Only a longer absence cured that`
        : `${head}: with ${away}, ${core} took no write for ${Math.floor(outage.lastMs / 1000)} s`;
    }
    case 'final reads':
      return `no final read succeeded within ${Math.round(outage.forMs / 1000)} s although everything was healed and every node answered`;
    case 'messages':
      return `${who} kept passing messages to each other, far more than their clients asked for`;
  }
}

/** Names the key by which the outage was judged. Undefined: the plan has no times of its own. */
export function timeText({ time }: Outage): string | undefined {
  return time && (time.isStated ? `${time.key} is ${time.ms / 1000}` : `${time.key} is not stated`);
}

/** The same with its evidence. Fingerprints leave out what stands in parentheses. */
export function outageSentence(outage: Outage): string {
  const { nodes, attempts, lastError, forMs } = outage;
  const head = outage.time === undefined ? outageText(outage) : `${outageText(outage)} (${timeText(outage)})`;
  const failed = (noun: string, where = ''): string =>
    `${counted(attempts, noun)} failed${where}${lastError === '' ? '' : ` (the last error: ${lastError})`}`;
  switch (outage.what) {
    case 'writes':
    case 'operation':
      return `${head}: ${failed(outage.what === 'writes' ? 'write' : 'attempt', ` through ${nodes.join(', ')}`)}`;
    case 'answers':
      return `${head}: ${failed('request')}`;
    case 'starts':
      return `${head}. It failed at each of ${attempts} starts, and last ${outage.status}${lastError === '' ? '' : `: ${lastError}`}`;
    case 'failover': {
      const under = outage.faults.length === 0 ? 'between two faults' : `during ${outage.faults.join(' and ')}`;
      return `${head} ${under}, although they were up, connected and enough for a write: ${attempts === 0 ? 'their writes got no response' : failed('write')}`;
    }
    case 'messages':
      return `${head}: ${attempts} packets within ${(forMs / 1000).toFixed(1)} s. The simulator then ${outage.isCut ? 'cut' : 'slowed'} their links, so that the run could end`;
    case 'ready':
    case 'reliance':
    case 'final reads':
      return head;
  }
}

export function joined(nodes: readonly string[]): string {
  return nodes.length < 2 ? nodes.join() : `${nodes.slice(0, -1).join(', ')} and ${nodes.at(-1)}`;
}
