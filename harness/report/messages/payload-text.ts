import { printableText, visibleText } from '#foundation';
import { type HttpMessage, httpMessagesIn, redisCommandsIn } from '#simulator';

const labelLength = 160;
const readBytes = 2048;

/** The bytes in one short line. Those of HTTP and the commands of Redis are shown as requests and answers. */
export function labelOf(data: Buffer): string {
  const texts = httpMessagesIn(data)?.map(httpText) ?? redisCommandsIn(data.subarray(0, readBytes));
  const line = texts?.join('; ') ?? bytesText(data);
  return visibleText(line.length > labelLength ? `${line.slice(0, labelLength)}…` : line);
}

function httpText({ line, body }: HttpMessage): string {
  return `${line} ${bytesText(body)}`.trimEnd();
}

function bytesText(data: Buffer): string {
  return (printableText(data)?.slice(0, readBytes) ?? binaryLabel(data.subarray(0, readBytes)))
    .trim()
    .replaceAll(/[\r\n]+/g, ' ⏎ ')
    .replaceAll('\t', ' ');
}

/** Structures in memory are mostly small numbers, so they are shown as such. Other bytes are hexadecimal, with their words in quotes. */
function binaryLabel(data: Buffer): string {
  const numbers = Array.from({ length: data.length % 4 === 0 ? data.length / 4 : 0 }, (_, place) =>
    data.readUInt32LE(4 * place),
  );
  if (numbers.filter((number) => number < 2 ** 16).length > 0.6 * numbers.length) {
    const shown = numbers.map((number, place) => {
      const letters = data.toString('latin1', 4 * place, 4 * place + 4).replace(/\0+$/, '');
      return /^[\w-]{2,}$/.test(letters) ? `"${letters}"` : String(number);
    });
    return `u32 ${shown.join(' ').replaceAll(/(?: 0){6,}(?= |$)/g, (zeros) => ` 0×${zeros.length / 2}`)}`;
  }
  const parts = data.toString('latin1').split(/([ -~]{3,})/);
  const hex = (part: string): string => Buffer.from(part, 'latin1').toString('hex');
  return parts
    .map((part, place) => (place % 2 === 1 ? `"${part}"` : hex(part)))
    .filter(Boolean)
    .join(' ');
}
