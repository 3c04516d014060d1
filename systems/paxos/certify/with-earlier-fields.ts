import { type Certificate } from './certificate.ts';

/** Adds the name under which earlier releases wrote `takesQuorums`, for programs that read certificates. */
export function withEarlierFields(certificate: Certificate): Certificate & Readonly<{ isBuiltIn: boolean }> {
  return { ...certificate, isBuiltIn: certificate.takesQuorums };
}
