/** Claims in their order. It is an array, or a list that makes each claim when it is read, because a long run has millions of them. */
export type ClaimList<Claim> = Iterable<Claim> & Readonly<{ length: number }>;

/** The claims that pass the test. Only they are held in memory. */
export function claimsWhere<Claim, Kept extends Claim>(
  claims: Iterable<Claim>,
  isKept: (claim: Claim) => claim is Kept,
): readonly Kept[];
export function claimsWhere<Claim>(claims: Iterable<Claim>, isKept: (claim: Claim) => boolean): readonly Claim[];
export function claimsWhere<Claim>(claims: Iterable<Claim>, isKept: (claim: Claim) => boolean): readonly Claim[] {
  const kept: Claim[] = [];
  for (const claim of claims) if (isKept(claim)) kept.push(claim);
  return kept;
}
