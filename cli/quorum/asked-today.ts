import { UsageError } from '#foundation';
import { say } from '../print.ts';
import { type AskedModel, quorumsOfSystem } from './asked-model.ts';

/** The value of `--today` for a new cluster. */
export const noToday = 'none';

/** Without `--today`, the `quorums` of the definition are today's. @throws UsageError if the system states no quorums */
export async function withStatedToday<Options extends AskedModel>(options: Options): Promise<Options> {
  const today = options.today === undefined ? (await quorumsOfSystem(options.system))?.today : undefined;
  if (today === undefined) return options;
  say(
    `Today's quorums are those of ${options.system}. Name others with --today, or give --today none for a new cluster.`,
  );
  return { ...options, today };
}

/** A certificate is read as a permission, so it must know from where the change begins. @throws UsageError */
export async function refuseUnknownToday({ system, today }: AskedModel): Promise<void> {
  if (today !== undefined || ((await quorumsOfSystem(system))?.changeMethod ?? 'log') === 'log') return;
  throw new UsageError(
    `--today is missing, and ${system} does not state your quorums: name them, as in --today 3, or give --today none for a new cluster.`,
  );
}
