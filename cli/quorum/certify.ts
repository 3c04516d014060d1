import { exitStatus } from '#foundation';
import { examineQuorums } from '#quorums';
import { type CertifyOptions, certifiedText, certify, progressText } from '#rollout';
import { Interrupts } from '../interrupts.ts';
import { namedSystem } from '../named-system.ts';
import { printResult, say } from '../print.ts';
import { commandProgress, sayEvent } from '../progress/show-progress.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { askedModel, withImpliedSystem } from './asked-model.ts';
import { askedSystem } from './asked-system.ts';
import { refuseUnknownToday, withStatedToday } from './asked-today.ts';

/** The options of `quorum certify` as parsed by commander. */
export type CertifyCommandOptions = AskedCircumstances & CertifyOptions & Readonly<{ json?: boolean }>;

/** Returns 0 if no problem was found, 1 if one was, and 2 if the evidence is insufficient. */
export async function certifyCommand(file: string, given: CertifyCommandOptions): Promise<number> {
  const options = await withStatedToday(withImpliedSystem(file, given));
  const candidate = askedSystem(file, {});
  // Without --system, the answer may be read as one about any software, so the calculation assumes nothing.
  const circumstances = askedCircumstances(options, [candidate], await askedModel(options, file));
  const subject = await namedSystem(options.system).subject(options);
  // Unsafe quorums are the worse news.
  if (examineQuorums(candidate, circumstances.model).safety !== 'unsafe') await refuseUnknownToday(options);
  using interrupts = new Interrupts(say, { stopping: 'stopping: the page shows the results so far', hasDecoys: true });
  const progress = commandProgress();
  const tell = (line: string): void => {
    sayEvent(line);
    progress.show({ doing: `last: ${line}` });
  };
  const request = { candidate, file, circumstances, options, subject, signal: interrupts.stop, say: tell };
  const { answer } = await certify({
    ...request,
    onTimeLimit: (timeLimitMs) => progress.show({ timeLimitMs }),
    onProgress: (parts) => {
      sayEvent(progressText(parts));
      progress.show({ results: [`${parts.done.length} of ${parts.done.length + parts.remaining.length} parts done`] });
    },
    print: (certified) => {
      const text = certifiedText(certified);
      printResult(options, { ...certified.certificate, page: certified.page }, () => text);
      if (options.json === true) say(text.trimEnd());
    },
  });
  return exitStatus[answer.verdict];
}
