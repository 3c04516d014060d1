/** A fault with its targets, apart from those that its text has already. */
export function faultWords({ text, targets }: Readonly<{ text: string; targets: string }>): string {
  const [, first = '', rest = ''] = /^([^,;]*)(.*)$/s.exec(targets) ?? [];
  return text.replaceAll(',', '').includes(first) ? `${text}${rest}` : `${text}, ${targets}`;
}
