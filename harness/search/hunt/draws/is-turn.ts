/** Whether a row of the policy holds for the run with this number. */
export function isTurn({ first, every }: Readonly<{ first: number; every?: number }>, number: number): boolean {
  return number === first || (every !== undefined && number > first && (number - first) % every === 0);
}
