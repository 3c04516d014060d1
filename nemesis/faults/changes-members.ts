/** Whether faults of this kind change the members. Two of them never overlap. */
export function changesMembers({ kind }: Readonly<{ kind: string }>): boolean {
  return kind === 'remove-member' || kind === 'replace-member';
}

/** While one member is out, the others still have to be a majority. */
export const membersMin = 3;
