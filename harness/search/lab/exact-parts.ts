import { type AnswerPart, shownPath, toCopy } from '#foundation';

/** The simulated run that stands for a stored failure, and the path of its test file. `tie` and `onRealNodes` are sentences. */
export type ExactFinding = Readonly<{
  directory: string;
  tie: string;
  onRealNodes?: string | undefined;
  isDoubtful?: boolean;
  test?: string | undefined;
}>;

/** They follow the steps of the explanation. */
export function exactParts(exact: ExactFinding | undefined): readonly AnswerPart[] {
  if (exact === undefined) return [];
  return [
    {
      label: 'In common',
      items: [`${exact.tie}${exact.isDoubtful === true ? ' The stored failure may have another cause.' : ''}`],
    },
    { label: 'Real nodes', items: exact.onRealNodes === undefined ? [] : [exact.onRealNodes] },
    toCopy('Exact run', shownPath(exact.directory)),
    toCopy('Regression test', exact.test && shownPath(exact.test)),
  ];
}

export function exactLines(exact: ExactFinding | undefined): readonly string[] {
  return exactParts(exact).flatMap(({ label, items }) => items.map((item) => `${`${label}: `.padEnd(12)}${item}`));
}
