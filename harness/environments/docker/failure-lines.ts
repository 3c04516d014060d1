import { stripVTControlCharacters } from 'node:util';

const linesMax = 6;
const lineLengthMax = 400;

/** Progress, frames and advertisements of the classic builder and of BuildKit. BuildKit repeats the failed step at the end. */
const noise = [
  /^(Step \d+\/\d+ :|---> |Removing intermediate container|Sending build context)/,
  /^(DEPRECATED: The legacy builder|Install the buildx component|https:\/\/docs\.docker\.com\/go\/buildx)/,
  /^(BuildKit is currently disabled|environment-variable\.$)/,
  /^(#\d+ |-+$|\d+ \|( |$)|View build details:|\d+ warnings? found|- \w+: .*\(line \d+\)$)/,
];

/** The last lines of the output of a failed build or pull that can show the cause. */
export function failureLines(printed: string): readonly string[] {
  const lines = stripVTControlCharacters(printed)
    .split(/[\r\n]+/)
    .map((line) => line.trim());
  const failedStep = lines.findLastIndex((line) => /^Step \d+\/\d+ :/.test(line));
  const told = lines.slice(failedStep + 1).filter((line) => line !== '' && !noise.some((each) => each.test(line)));
  return [...new Set(told)]
    .slice(-linesMax)
    .map((line) =>
      line.length > lineLengthMax ? `${line.slice(0, lineLengthMax / 2)} ... ${line.slice(-lineLengthMax / 2)}` : line,
    );
}
