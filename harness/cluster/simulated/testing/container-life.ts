/** The settings with which container_life.py runs. */
export const sysctls: Readonly<Record<string, string>> = {
  'net.core.somaxconn': '1',
  'net.ipv4.tcp_keepalive_time': '30',
  'net.ipv4.tcp_syn_retries': '2',
  'net.ipv4.tcp_fin_timeout': '9',
};

/** What `life` of container_life.py prints in two starts, in Docker and in the simulator. */
export function twoLives({ hasInit }: Readonly<{ hasInit: boolean }>): string {
  return ['ENOENT None', '/opt /tmp /run ECONNREFUSED EADDRINUSE']
    .flatMap((leftovers) => [
      `ids: ${hasInit ? 'docker-init parent=1' : 'first parent=0'} session=1 ESRCH\n`,
      `children: 0 Z -15 ${hasInit ? 'ECHILD' : 'orphan'}\n`,
      'signals: SIGUSR1\n',
      `leftovers: ${leftovers} box\n`,
      'settings: connected connected timed out [30, 75, 2] [30, 75, 2] 30 15 9\n',
    ])
    .join('');
}
