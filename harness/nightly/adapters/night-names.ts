/** The folder name of a night that begins `now`. It sorts after `names`, which are newest first, also within one second or after the clock was set back. */
export function nextName(names: readonly string[], now: Date): string {
  const lastMs = names.flatMap((name) => timeOfName(name) ?? [])[0]?.getTime() ?? Number.NEGATIVE_INFINITY;
  return new Date(Math.max(now.getTime(), lastMs + 1000)).toISOString().replaceAll(/[-:]|\.\d+/g, '');
}

/** Null: the name is no time. */
export function timeOfName(name: string): Date | null {
  const [, year, month, day, ...clock] = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/.exec(name) ?? [];
  const time = new Date(`${year}-${month}-${day}T${clock.join(':')}Z`);
  return Number.isNaN(time.getTime()) ? null : time;
}
