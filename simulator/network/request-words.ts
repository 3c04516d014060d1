import { hiddenSecrets, type Secrets } from '#foundation';

const wordsMax = 4;
const bytesMax = 160;
/** How an encrypted record of TLS begins. */
const tlsRecord = /^1[4-7]030[1-4]/;
/** The last byte of a length may look like the first letter of a word. */
// oxlint-disable-next-line no-control-regex -- the protocols are binary
const binaryLength = /\0\0[\0-\x08]./gs;
const word = /(?<![\w-])[A-Za-z][A-Za-z_-]{1,22}[A-Za-z_](?![\w-])/g;

/**
 * The first words of a request in any protocol, such as `insert into orders values` or `POST pay`. They leave out what has digits. A fault can
 * wait for them. They may have arguments, so they are never stored.
 */
export function requestWords(request: Buffer, secrets: Secrets): readonly string[] {
  if (tlsRecord.test(request.toString('hex', 0, 3))) return [];
  const text = hiddenSecrets(request.toString('latin1', 0, bytesMax), secrets).replace(/ HTTP\/1.*/s, '');
  return text.replaceAll(binaryLength, ' ').match(word)?.slice(0, wordsMax) ?? [];
}
