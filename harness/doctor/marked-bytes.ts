/** Returns the possible encodings of an integer in a request: decimal digits, those digits in base64, and binary. */
export function markedBytes(number: number): readonly Buffer[] {
  const digits = Buffer.from(String(number));
  const binary = Buffer.alloc(4);
  binary.writeUInt32BE(number);
  return [digits, ...base64Forms(digits), binary, Buffer.from(binary).reverse()];
}

/** Base64 output depends on the preceding bytes, so characters that also depend on neighbouring bytes are omitted. */
function base64Forms(text: Buffer): readonly Buffer[] {
  return [0, 1, 2].map((offset) => {
    const encoded = Buffer.concat([Buffer.alloc(offset), text]).toString('base64');
    return Buffer.from(encoded.slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + text.length) * 8) / 6)));
  });
}
