import { firstErrorLine } from './first-error-line.ts';

/** An entry of a log begins with its time or its level. */
const entry =
  /^\[?(?:\d{4}[-/]\d\d[-/]\d\d|\d\d:\d\d:\d\d|(?:ts|time|level)=|(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERR(?:OR)?|FATAL)\b)|^\[(?:trace|debug|info|warn(?:ing)?|err(?:or)?|fatal)\]/;
const frame = /^(?:at |@ +0x|from \S+:\d|File "|#\d+ |\d+: |\.\.\. |what\(\):|\S+:\d+(?: \+0x.*)?$|\(\w+ [\d.]+\) )/;
/** A line that opens a structure, or that complains in four words or more, has its details below it. A shorter one leaves the cause to them. */
const opensDetails =
  /^(?=(?:\S+\s+){3}\S).*\b(?:cannot|can't|could ?n[o']t|unable|fail(?:ed|ure)|invalid|corrupt\w*|damaged|refus\w+)\b|[{[(]$/i;
/** Runtimes draw it below the source code that they quote. */
const pointer = /^\s*[\^~]+$/;

/**
 * Some programs indent their whole log below a banner. This takes that margin away, so that only the lines of a stack trace and the
 * details of an error stay indented. Pure.
 */
export function unindentedLog(lines: readonly string[]): readonly string[] {
  let margin = '';
  let isBelowError = false;
  return lines.map((line, at) => {
    const text = line.trimStart();
    if (text === '') return line;
    const indent = line.slice(0, -text.length);
    if (!indent.startsWith(margin)) margin = '';
    const isOfTrace = frame.test(text) || pointer.test(text) || pointer.test(lines[at + 1] ?? '');
    const isDetail = indent !== '' && !entry.test(text) && (isOfTrace || (isBelowError && indent !== margin));
    isBelowError = isDetail || firstErrorLine([text]) === 0 || opensDetails.test(text);
    if (isDetail) return indent === margin ? line : line.slice(margin.length);
    margin = indent;
    return text;
  });
}
