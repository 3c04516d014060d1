/**
 * Something that a system offers in an environment, and that a fault or an option may need. `harness/plan/capabilities.ts` says for each
 * how a definition supplies it.
 */
export type Capability =
  | 'process'
  | 'container'
  | 'simulation'
  | 'leader'
  | 'rounds'
  | 'quorums'
  | 'known-quorums'
  | 'quorum-change'
  | 'clock'
  | 'suspension'
  | 'deduplication'
  | 'agreement'
  | 'data'
  | 'persistence'
  | 'old-data'
  | 'disks'
  | 'calls'
  | 'shell'
  | 'members'
  | 'upgrade'
  | 'bad-links'
  | 'half-open'
  | 'new-address'
  | 'new-container'
  | 'gate'
  | 'power'
  | 'supervision'
  | 'link-delay';
