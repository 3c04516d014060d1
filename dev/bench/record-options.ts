import { clusterSize, count, optionValues, positive, protocolNamed } from './options.ts';
import type { RecordBenchOptions } from './record-benchmark.ts';

/** Parses the arguments of `npm run bench -- record`. @throws BenchUsageError */
export function parseRecordBenchOptions(argv: readonly string[]): RecordBenchOptions {
  const values = optionValues(argv, {
    protocols: 'classic,fast-flexible',
    nodes: '3',
    clients: '64',
    clusters: '3',
    pairs: '40',
    seconds: '0.5',
    'warm-up': '3',
  });
  return {
    protocols: values.protocols.split(',').map(protocolNamed),
    nodes: clusterSize(values.nodes),
    clients: count('clients', values.clients),
    clusters: count('clusters', values.clusters),
    pairs: count('pairs', values.pairs),
    secondsPerSlice: positive('seconds', values.seconds),
    warmUpSeconds: positive('warm-up', values['warm-up']),
  };
}
