/** The minimum length of a padded text: it must hold a number, the size and a space. */
export const paddedBytesMin = 16;

/**
 * Pads a non-negative integer to a text of `bytes` bytes. The text repeats the number and the size, so that any fragment
 * identifies its origin: `17/1024 17/1024 17/10…`
 */
export function paddedNumber(number: number, bytes: number): string {
  const unit = `${number}/${bytes} `;
  return unit.repeat(Math.ceil(bytes / unit.length)).slice(0, bytes);
}

/**
 * Decodes an intact padded text to its number. Any other text is damaged and becomes a short description, which equals no
 * number. Other values are returned unchanged.
 */
export function numberOfPadded(value: unknown): unknown {
  if (typeof value !== 'string') return value;
  const [, digits = '', size = ''] = /^(\d{1,15})\/(\d{1,9}) /.exec(value) ?? [];
  const isWhole =
    digits !== '' && Number(size) === value.length && paddedNumber(Number(digits), value.length) === value;
  if (isWhole) return Number(digits);
  // a client may reuse a value that it read in its next operation
  return value.startsWith(damage) ? value : `${damage} ${damageIn(value)}`;
}

/** Describes the start of the text, and the position where a different text follows. */
function damageIn(text: string): string {
  const unit = /^\S+ /.exec(text)?.[0] ?? text;
  let place = 0;
  while (place < text.length && text[place] === unit[place % unit.length]) place += 1;
  const next = place === text.length ? '' : `, then from byte ${place} "${text.slice(place, place + shownMax)}"`;
  return `${text.length} bytes of "${unit.trimEnd().slice(0, shownMax)}"${next}`;
}

const damage = 'damaged:';
const shownMax = 24;
