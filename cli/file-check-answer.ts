import { type ExplanationForms, type FileCheck, noCompleteMethod } from '#checker';
import { type Answer, remedyPart, untestedLabel } from '#foundation';

/** The verdict on a history file, with the explanation of a violation. `isDrawn`: a page gets the whole explanation. */
export function fileCheckAnswer(
  { verdict, file }: FileCheck,
  forms: ExplanationForms | null,
  { isDrawn }: Readonly<{ isDrawn: boolean }>,
): Answer {
  const { kind, model, anomaly } = verdict;
  const { sentences = [], operations = [] } = forms?.words ?? {};
  const details = kind === 'unknown' ? [] : verdict.evidence;
  const caveat = verdict.code === noCompleteMethod ? ' (not proved: there is no complete method for this check)' : '';
  return [
    [
      { items: [`${kind.toUpperCase()}${model === 'auto' ? '' : ` as ${model}`}${caveat}`] },
      { label: 'Violation', items: anomaly === undefined ? [] : [anomaly] },
      kind === 'unknown'
        ? { label: 'Missing', items: verdict.reasons }
        : { label: kind === 'valid' ? 'Checked' : 'Details', items: verdict.evidence, ...(forms && { itemsMin: 3 }) },
      remedyPart(kind, verdict.reasonId),
      { label: 'Why', items: sentences.filter((sentence) => !details.includes(sentence)), itemsMin: 3 },
      { label: 'Operations', items: operations, itemsMin: 0 },
    ],
    [
      { label: 'History', items: file === null ? [] : historySentences(file) },
      {
        label: untestedLabel,
        items: ['Faults, and the agreement, state and logs of the nodes. A history file does not contain them.'],
      },
      { label: 'To do', items: forms === null || isDrawn ? [] : ['Add --html FILE to see the violation on a page.'] },
    ],
  ];
}

function historySentences({ operations, format, tornTail, fields, notes }: NonNullable<FileCheck['file']>): string[] {
  const { ok, fail, info } = operations;
  const torn = tornTail ? ' The last line was incomplete and is ignored.' : '';
  return [
    `Operations: ${ok} ok, ${fail} fail, ${info} info (read as ${format}).${torn}`,
    ...(fields === null ? [] : [fields.summary]),
    ...notes,
  ];
}
