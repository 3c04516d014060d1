import { BenchUsageError, count, optionValues, positive } from './options.ts';
import { type QuorumBenchOptions, quorumSettings } from './quorum-benchmark.ts';

/** Parses the arguments of `npm run bench -- quorum`. @throws BenchUsageError */
export function parseQuorumBenchOptions(argv: readonly string[]): QuorumBenchOptions {
  const values = optionValues(argv, {
    seconds: '5',
    nodes: quorumSettings.map(({ nodes }) => nodes).join(','),
    clients: '8',
  });
  return {
    settings: values.nodes.split(',').map((nodes) => settingOf(nodes)),
    seconds: positive('seconds', values.seconds),
    clients: count('clients', values.clients),
  };
}

function settingOf(text: string): QuorumBenchOptions['settings'][number] {
  const setting = quorumSettings.find(({ nodes }) => String(nodes) === text);
  if (setting !== undefined) return setting;
  throw new BenchUsageError(`--nodes ${text} is not one of ${quorumSettings.map(({ nodes }) => nodes).join(', ')}.`);
}
