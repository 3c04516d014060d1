import type { StoredCertificate } from '#rollout';

/** The results of a certification. Its steps are left out, because a reader has to get those of today's calculation. */
type Results = Omit<StoredCertificate, 'change' | 'changeOver'>;

type Later = 'model' | 'addedSettings' | 'softwareFindings';

/** The content of a `certificate.json` of any release. */
type AnyCertificate = Omit<StoredCertificate, Later> & Partial<Pick<StoredCertificate, Later>>;

/**
 * The results of a stored certificate, with today's fields. In 0.3.0 every crash spoke against the change, so there were no findings of the
 * software. Up to 0.4.0, the built-in node had no model and no settings, and no step said to rewrite the keys.
 */
export function upgradeCertificate(stored: object): Results {
  const { change: _change, changeOver: _changeOver, ...results } = stored as AnyCertificate;
  return { model: {}, addedSettings: [], softwareFindings: [], ...results };
}
