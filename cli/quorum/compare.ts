import { exitStatus } from '#foundation';
import { comparison, comparisonDetailsText, comparisonText } from '#quorums/report';
import { printResult } from '../print.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedModel, askedModel, refuseUnsettable } from './asked-model.ts';
import { askedSystem } from './asked-system.ts';

/** The options of `quorum compare` as parsed by commander. */
export type CompareOptions = AskedCircumstances & AskedModel & Readonly<{ details?: boolean; json?: boolean }>;

/** Compares two systems. Returns 0 if both are safe, 1 if one is unsafe and 2 if one is undecided. */
export async function compareCommand(a: string, b: string, options: CompareOptions): Promise<number> {
  const one = askedSystem(a, {});
  const other = askedSystem(b, {});
  const model = await askedModel(options, a, b);
  for (const system of [one, other]) await refuseUnsettable(system, model, options);
  const compared = comparison(one, other, askedCircumstances(options, [one, other], model));
  const text = options.details === true ? comparisonDetailsText : comparisonText;
  printResult(options, compared, () => text(one, other, compared));
  const safeties = [compared.a.safety, compared.b.safety];
  if (safeties.includes('unsafe')) return exitStatus.invalid;
  return safeties.includes('undecided') ? exitStatus.unknown : exitStatus.valid;
}
