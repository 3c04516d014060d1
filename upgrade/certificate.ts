import type { StoredCertificate } from '#rollout';

/** The results of a certification. Its steps are left out, because a reader has to get those of today's calculation. */
type Results = Omit<StoredCertificate, 'change' | 'changeOver'>;

type Later = 'model' | 'addedSettings' | 'softwareFindings' | 'account' | 'identity' | 'gain' | 'clusters';

/** The content of a `certificate.json` of any release. */
type AnyCertificate = Omit<StoredCertificate, Later> &
  Partial<Pick<StoredCertificate, Later>> &
  Readonly<{ unplayedScenes?: string }>;

/**
 * The results of a stored certificate, with today's fields. In 0.3.0 every crash spoke against the change, so there were no findings of the
 * software. Up to 0.4.0, the built-in node had no model and no settings, and no step said to rewrite the keys. Nor was there an account,
 * so the sentences about what was left out become its entries, and it shows nothing as tested. The build, the gain and the
 * clusters of the measurements were not recorded.
 */
export function upgradeCertificate(stored: object): Results {
  const { change: _change, changeOver: _changeOver, unplayedScenes, ...results } = stored as AnyCertificate;
  const entry = (sentence: string, isRequired: boolean): Results['account']['missing'][number] => ({
    subject: `part:${sentence}`,
    isRequired,
    why: '',
    shown: 0,
    excuses: [],
  });
  const missing = [
    ...results.missing.map((sentence) => entry(sentence, true)),
    ...[unplayedScenes ?? [], results.notCovered].flat().map((sentence) => entry(sentence, false)),
  ];
  const unrecorded = { identity: null, gain: null, clusters: [] };
  return {
    ...unrecorded,
    model: {},
    addedSettings: [],
    softwareFindings: [],
    account: { tested: [], missing },
    ...results,
  };
}
