import { type Evidence, type Finding, faultSubject, hinderedIn, type WantedProof } from '#harness/judge';

const kills = ['kill', 'crash', 'power'].map(faultSubject);

/** Most bugs of recovery hide behind one that spoils every kill, so a hunt that meets a known one has to show a kill that the system survives. Pure. */
export function proofOfSurvivedKill(
  evidence: Evidence,
  findings: readonly Pick<Finding, 'standing' | 'hinders'>[],
): readonly WantedProof[] {
  if (kills.some((subject) => Object.hasOwn(evidence.shown, subject))) return [];
  const known = findings.filter(({ standing }) => standing === 'known');
  const hindered = known.flatMap(({ hinders = hinderedIn(evidence) }) => hinders);
  const subject = kills.find((one) => hindered.includes(one));
  const why = 'no run with it has passed';
  return subject === undefined ? [] : [{ subject, isRequired: true, why, reasonId: 'behindKnownBug' }];
}
