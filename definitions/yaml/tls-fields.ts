import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import type { YamlValue } from '#harness/plan';
import { textOf } from '../clients/session-endpoint.ts';
import { fileText } from './file-text.ts';

/** In PEM: the authority that has signed the certificates of the nodes, and the certificate and key of the clients. */
export type ClientTls = Readonly<{ ca: string; cert?: string; key?: string }>;

/** Reads the files of `tls`. Their paths are relative to `folder`. @throws UsageError */
export function tlsFields(paths: ClientTls, tls: YamlValue, folder: string): ClientTls {
  const texts = Object.entries(paths).map(([name, path]) => [name, fileText(tls.at(name), folder, path)] as const);
  const { ca = '', ...client } = Object.fromEntries(texts);
  if (Object.keys(client).length === 1) throw tls.error('"cert" and "key" go together; specify both or neither.');
  try {
    createSecureContext({ ca: new X509Certificate(ca).toString(), ...client });
  } catch (error) {
    throw tls.error(
      `the files of "tls" must be in PEM format, and the key must match the certificate: ${textOf(error)}`,
    );
  }
  return { ca, ...client };
}
