import { expect, test } from 'vitest';
import { Agenda } from '../clock/agenda.ts';
import { intBytes, OPTION, SocketOptions } from './socket-options.ts';
import { Timeouts } from './timeouts.ts';

type Story = Readonly<{
  options: Readonly<Record<string, number>>;
  sysctls?: Readonly<Record<string, string>>;
  begins: 'connecting' | 'sending' | 'idle';
  /** The second from which the peer answers again (default: never). */
  healsAt?: number;
}>;

/** The second at which the connection times out; null: not within a day. */
function endOf({ options: values, sysctls, begins, healsAt = Number.POSITIVE_INFINITY }: Story): number | null {
  const agenda = new Agenda();
  const options = new SocketOptions(sysctls);
  for (const [option, value] of Object.entries(values)) options.set(option, intBytes(value));
  const answers = (): boolean => agenda.nowNs >= healsAt * 1e9;
  let end: number | null = null;
  const timeouts = new Timeouts(agenda, {
    options,
    isEstablished: begins !== 'connecting',
    isStuck: () => !answers(),
    probe: answers,
    timeOut: () => void (end = agenda.nowNs / 1e9),
  });
  if (begins === 'idle') timeouts.review();
  else timeouts.noteStuck();
  for (let next = agenda.nextNs; next !== null && next < 86_400e9; next = agenda.nextNs) {
    agenda.nowNs = next;
    agenda.runDue();
  }
  return end;
}

const probing = {
  [OPTION.SO_KEEPALIVE]: 1,
  [OPTION.TCP_KEEPIDLE]: 10,
  [OPTION.TCP_KEEPINTVL]: 5,
  [OPTION.TCP_KEEPCNT]: 3,
};

const sysctls = {
  'net.ipv4.tcp_keepalive_time': '4',
  'net.ipv4.tcp_keepalive_intvl': '2',
  'net.ipv4.tcp_keepalive_probes': '3',
  'net.ipv4.tcp_retries2': '4',
  'net.ipv4.tcp_syn_retries': '2',
};

test.each<readonly [string, Story, number | null]>([
  ['a connect', { begins: 'connecting', options: {} }, 127],
  ['a connect with TCP_SYNCNT', { begins: 'connecting', options: { [OPTION.TCP_SYNCNT]: 1 } }, 3],
  ['a connect with TCP_USER_TIMEOUT', { begins: 'connecting', options: { [OPTION.TCP_USER_TIMEOUT]: 5000 } }, 5],
  ['data', { begins: 'sending', options: {} }, 924.6],
  ['data with keepalives, which are only for idle connections', { begins: 'sending', options: probing }, 924.6],
  ['data with TCP_USER_TIMEOUT', { begins: 'sending', options: { [OPTION.TCP_USER_TIMEOUT]: 5000 } }, 5.2],
  [
    'data that gets through in time',
    { begins: 'sending', options: { [OPTION.TCP_USER_TIMEOUT]: 5000 }, healsAt: 5 },
    null,
  ],
  ['an idle connection', { begins: 'idle', options: { [OPTION.TCP_USER_TIMEOUT]: 5000 } }, null],
  ['SO_KEEPALIVE', { begins: 'idle', options: { [OPTION.SO_KEEPALIVE]: 1 } }, 7200 + 9 * 75],
  ['keepalives with their options', { begins: 'idle', options: probing }, 25],
  [
    'keepalives with TCP_USER_TIMEOUT',
    { begins: 'idle', options: { ...probing, [OPTION.TCP_USER_TIMEOUT]: 38_000 } },
    40,
  ],
  ['keepalives whose last probe is answered', { begins: 'idle', options: probing, healsAt: 20 }, null],
  ['a connect with tcp_syn_retries', { begins: 'connecting', options: {}, sysctls }, 7],
  ['data with tcp_retries2', { begins: 'sending', options: {}, sysctls }, 6.2],
  ['keepalives with their sysctls', { begins: 'idle', options: { [OPTION.SO_KEEPALIVE]: 1 }, sysctls }, 10],
  ['keepalives whose options replace the sysctls', { begins: 'idle', options: probing, sysctls }, 25],
  [
    'an idle connection with sysctls, which do not switch keepalives on',
    { begins: 'idle', options: {}, sysctls },
    null,
  ],
])('the timeout of %s', (_, story, seconds) => {
  expect(endOf(story)).toBe(seconds);
});
