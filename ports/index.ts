export type { QuorumFamily, QuorumSystem } from '#quorums';
export type {
  AuditFinding,
  BrokenInstance,
  HarnessRecord,
  NamedVerdict,
  SystemAudit,
  SystemDrawing,
  SystemTable,
  SystemWitness,
} from './audit.ts';
export type { Capability } from './capability.ts';
export type { Attempt, Completion, Endpoint, OperationRules, Receipt } from './client.ts';
export type { Clock } from './clock.ts';
export type { Cluster, CollectedNode, Exit, StateDigest, StatusReport, UnexpectedExit } from './cluster.ts';
export type { CustomFault, NodeControl } from './custom-fault.ts';
export type { Capabilities, Environment, RunPlace } from './environment.ts';
export type {
  ActiveFault,
  BasicFault,
  ClockMode,
  ClockObservation,
  ClockSkew,
  Fault,
  FaultInjector,
  FaultKind,
  FaultStage,
  Grudge,
  LinkTrouble,
  OverlapFault,
  ProbeResult,
  QuorumFault,
  QuorumsFault,
  WindowFault,
} from './fault-injector.ts';
export type { Generator, GeneratorContext, Next, PlannedOp } from './generator.ts';
export type { KnownQuorums, QuorumChange, QuorumControl, QuorumNode } from './quorum-control.ts';
export type { Recorder } from './recorder.ts';
export type { Rng } from './rng.ts';
export type { HeldMessage, HeldMessages, PeerPart, Steering, SteeringSupport } from './steering.ts';
export type {
  Address,
  ClusterNode,
  Command,
  ContainerSetup,
  ExternalNodes,
  FailedStart,
  ImageSource,
  Installation,
  LocalNode,
  NodeAddress,
  NodePorts,
  NodeStart,
  ProcessSetup,
  ProcessStart,
  StartOccasion,
  System,
} from './system.ts';
export type { DrawnRun, GivenOption, PlayStage, StepOutcome, SystemProfile } from './system-profile.ts';
export type { HistoryJudge, Operation, WorkloadDefinition } from './workload-definition.ts';
