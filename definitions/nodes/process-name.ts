/** Why `name` cannot be the name of a process; null: it can. It becomes a target of faults, and a part of file names. */
export function processNameObjection(name: string): string | null {
  if (!/^[a-z][\w-]*$/i.test(name)) return `a process name may contain only letters, digits and "-", not "${name}".`;
  const isTarget = /^(n\d+|one|minority|majority|all|leader|zone)$/.test(name);
  return isTarget ? `"${name}" is already a fault target; give the process another name.` : null;
}
