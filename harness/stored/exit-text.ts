import type { Exit } from '#interfaces';

/** For example `exited with status 1` or `was ended by SIGKILL`. */
export function exitText(exit: Exit): string {
  if ('code' in exit) return `exited with status ${exit.code}`;
  const { signal, program, memoryLimitBytes } = exit;
  if (memoryLimitBytes === undefined) return `${program === undefined ? '' : `its ${program} `}was ended by ${signal}`;
  return `was ended by ${signal} for using more than ${Math.round(memoryLimitBytes / 2 ** 20)} MiB of memory; "memoryMegabytes" in a definition or "mem_limit" in a Compose file raises that limit`;
}
