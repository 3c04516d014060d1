/** A fault with its targets, unless its text has them already. */
export function faultWords({ text, targets }: Readonly<{ text: string; targets: string }>): string {
  return text.replaceAll(',', '').includes(targets) ? text : `${text}, ${targets}`;
}
