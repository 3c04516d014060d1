import type { ExplanationForms, FileCheck } from '#checker';

/** The verdict on a history file as text, with the explanation of a violation. */
export function fileCheckText({ verdict, file }: FileCheck, forms: ExplanationForms | null): string {
  const { kind, model, anomaly } = verdict;
  const sentences = kind === 'unknown' ? verdict.reasons : verdict.evidence;
  const lines = [
    `${kind.toUpperCase()}${model === 'auto' ? '' : ` as ${model}`}`,
    ...(anomaly === undefined ? [] : [`  ${anomaly}`]),
    ...sentences.map((sentence) => `  - ${sentence}`),
  ];
  if (forms !== null) {
    const { words } = forms;
    lines.push('Why', ...words.sentences.map((sentence) => `  - ${sentence}`));
    lines.push(...words.operations.map((operation) => `    ${operation}`));
  }
  if (file !== null) {
    const { ok, fail, info } = file.operations;
    const torn = file.tornTail ? ' The last line was incomplete and is ignored.' : '';
    lines.push(
      `Operations: ${ok} ok, ${fail} fail, ${info} info (read as ${file.format}).${torn}`,
      ...(file.fields === null ? [] : [file.fields.summary]),
      ...file.notes,
    );
  }
  lines.push(
    'Not checked, because a history file does not contain them: faults, agreement, state and logs of the nodes.',
  );
  return `${lines.join('\n')}\n`;
}
