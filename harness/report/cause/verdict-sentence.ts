import { type Judgement, noDataText, promisesText, type RunFacts, ruleOf } from '#harness/judge';
import type { NamedVerdict } from '#interfaces';

/** The verdict in one sentence, without its faults: the anomaly of the history, or else the first finding that determines the verdict. */
export function verdictSentence({
  verdict,
  findings,
  facts,
  account = { tested: [], missing: [] },
}: Pick<Judgement, 'verdict' | 'findings'> &
  Partial<Pick<Judgement, 'account'>> &
  Readonly<{ facts: Pick<RunFacts, 'faultKinds' | 'verdicts' | 'simulation' | 'checksNoData'> }>): string {
  const first = findings.find((finding) => finding.verdict === verdict)?.sentence ?? '';
  switch (verdict) {
    case 'valid': {
      const end = `${facts.verdicts.map(limitOf).join('')}${facts.checksNoData === true ? `; but ${noDataText}` : ''}.`;
      if (findings.some((one) => ruleOf(one).id === 'onlyIdleCuts'))
        return `${promisesText(account)}; the partitions met no message of the nodes${end}`;
      return facts.faultKinds.length === 0 && !facts.simulation?.holds?.count
        ? `${promisesText(account)}, without faults${end}`
        : `${promisesText(account)}, and the faults took effect${end}`;
    }
    case 'invalid':
      return facts.verdicts.find((each) => each.verdict.kind === 'invalid')?.verdict.anomaly ?? first;
    case 'unknown':
      return first;
  }
}

function limitOf({ checker, noticesSabotage, isSingleUse }: NamedVerdict): string {
  if (isSingleUse === true) return `; but the check "${checker}" failed when it was called again`;
  return noticesSabotage === false ? `; but the check "${checker}" has never been seen to fail` : '';
}
