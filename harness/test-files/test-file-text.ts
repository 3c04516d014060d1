import { Document, isCollection, isSeq } from 'yaml';
import { visibleText } from '#foundation';
import { type TestFile, timeKeys, type WrittenStep } from './test-file.ts';

/** Up to this many lines, each key of a step has its own. Beyond that, each step has one. */
const linesWanted = 25;

/** The content of a test file. `comment`: its first line. Pure. */
export function testFileText(
  { steps, scene, rounds, failure, failed, reached, checks, ...head }: TestFile,
  comment: string,
): string {
  const numeric = (text = ''): string | number => (String(Number(text)) === text ? Number(text) : text);
  const document = new Document({
    ...head,
    options: Object.fromEntries(Object.entries(head.options ?? {}).map(([name, text]) => [name, numeric(text)])),
    steps: scene ? undefined : steps?.map((step) => (typeof step === 'string' ? step : withUnits(step))),
    scene,
    rounds,
    checks,
    failure: failure?.length === 1 ? failure[0] : failure,
    failed: failed && `${failed.failed} of ${failed.runs} runs`,
    reached,
  });
  const inOneLine = (node: unknown): void => {
    if (isCollection(node)) node.flow = true;
  };
  const text = (): string =>
    `# ${visibleText(comment).replaceAll(/\s+/g, ' ')}\n${document.toString({ lineWidth: 0 })}`;
  for (const key of ['set', 'options', 'registers', 'checks']) inOneLine(document.get(key));
  inOneLine(document.getIn(['reached', 'operations']));
  const code = document.getIn(['reached', 'code']);
  if (isSeq(code)) code.items.forEach(inOneLine);
  const list = document.get(scene ? 'scene' : 'steps');
  if ((scene || text().trimEnd().split('\n').length > linesWanted) && isSeq(list)) list.items.forEach(inOneLine);
  return text();
}

function withUnits(step: WrittenStep): object {
  const written = (key: string, value: unknown): unknown => {
    if (Array.isArray(value) && value.length === 1) return value[0];
    if (typeof value !== 'number' || !timeKeys.some((one) => one === key)) return value;
    return value < 1000 ? `${Math.round(value)}ms` : `${Math.round(value) / 1000}s`;
  };
  return Object.fromEntries(Object.entries(step).map(([key, value]) => [key, written(key, value)]));
}
