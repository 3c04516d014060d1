import { stripVTControlCharacters } from 'node:util';

const linesMax = 6;
const lineLengthMax = 400;

/** Progress, frames and advertisements of the classic builder and of BuildKit. */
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
  const reported = fromFailedStep(lines).filter((line) => line !== '' && !noise.some((each) => each.test(line)));
  return [...new Set(reported)]
    .slice(-linesMax)
    .map((line) =>
      line.length > lineLengthMax ? `${line.slice(0, lineLengthMax / 2)} ... ${line.slice(-lineLengthMax / 2)}` : line,
    );
}

function fromFailedStep(lines: readonly string[]): readonly string[] {
  const summary = lines.findLastIndex((line, place) => line.startsWith('> ') && lines[place - 1] === '------');
  if (summary === -1) return lines.slice(lines.findLastIndex((line) => /^Step \d+\/\d+ :/.test(line)) + 1);
  // Old versions of BuildKit show the output of a step only in the progress, after the number of the step.
  const [step = '#'] = lines.findLast((line) => /^#\d+ ERROR/.test(line))?.split(' ') ?? [];
  const output = lines.filter((line) => line.startsWith(`${step} `) && /^\S+ \d+\.\d+ /.test(line));
  return [lines[summary] ?? '', ...output.map((line) => line.slice(step.length + 1)), ...lines.slice(summary + 1)];
}
