import type { QuorumModel, QuorumSystem } from '#quorums';
import type { ZonesKept } from '#quorums/report';
import type { CertifyOptions } from './certify/certify.ts';
import type { TestSource } from './certify/test-source.ts';
import type { MeasurementContext } from './measure/fresh-clusters.ts';
import type { MeasureResults } from './measure/measure-results.ts';

/** What a system supplies to `quorum certify` and `quorum measure`. Both methods start no nodes. */
export type RolloutTools = Readonly<{
  /** @throws UsageError if the options do not fit the system */
  testSource(candidate: QuorumSystem, options: CertifyOptions): Promise<TestSource>;
  /** Returns the function that measures. @throws UsageError */
  planMeasurement(request: MeasurementRequest): Promise<(place: MeasurementContext) => Promise<MeasureResults>>;
}>;

/** The options of `quorum measure`. The functions parse a part of them, and throw a `UsageError` if it is wrong or missing. */
export type MeasurementRequest = Readonly<{
  options: Pick<CertifyOptions, 'environment' | 'seed' | 'set' | 'image' | 'store'>;
  namesQuorums: boolean;
  quorums: () => QuorumSystem;
  zonesOf: (quorums: QuorumSystem, model?: QuorumModel) => ZonesKept | null;
  say: (line: string) => void;
}>;
