/** One sentence for all cases, with their count and the first case; none if there are no cases. */
export function firstOf<Case>(
  cases: readonly Case[],
  sentence: (count: number, first: Case) => string,
): readonly string[] {
  const [first] = cases;
  return first === undefined ? [] : [sentence(cases.length, first)];
}
