import type { ClusterNode } from '#interfaces';
import type { Session, SystemDefinition } from '../definition.ts';
import type { Reported, ServerSettings } from './server-settings.ts';

export type Login = Readonly<Partial<Record<'user' | 'password' | 'database', string | undefined>>>;

/** A node as the client of a bundled system takes it. Without `login`, the client uses that of the bundled definition. */
export type NodeWithLogin = ClusterNode & Readonly<{ login?: Login }>;

/** A service whose client port and login are known. `all` has only the nodes of its role. */
export type Server = ClusterNode &
  Readonly<{
    port: number;
    login: Login;
    /** The `traits` of the promises. */
    traits: readonly string[];
    /** Another node of the role, at its present address. Rejects if it has none. */
    peer: (name: string) => Promise<Server>;
  }>;

/** What a system promises with the settings of a Compose file. It is plain data, and a part of the plan. */
export type Promises = Readonly<{
  /** As in the key `hunt`. */
  faults?: readonly string[];
  without?: readonly string[];
  needs?: 'majority';
  recovers: boolean;
  /** Whether it has one leader, which a fault can replace. Only then is `leader` asked, because a hunt waits for a change (default: true). */
  elects?: boolean;
  /** Whether it starts by itself after a power failure has torn a write (default: false). */
  repairsTornWrites?: boolean;
  /** Whether the copies of all nodes become equal, which `ownSet` then checks (default: false). */
  converges?: boolean;
  /** What it does not promise, as `limits` of an `Offer`: each with its reason, and without a full stop. */
  untested?: readonly string[];
  /** Facts about the set-up that change how its client works. */
  traits?: readonly string[];
}>;

/** The client of a bundled system, for servers that somebody else has set up. */
export type BundledClient = Readonly<{
  usualPort: number;
  /** The folders that may have the data, in the common images or with these settings. */
  dataFolders: (settings: ServerSettings) => readonly string[];
  /** The logins to try, in order. */
  logins: (settings: ServerSettings) => readonly Login[];
  /** A setting that gives up a default promise of the system takes nothing away here, so that a hunt finds it. */
  promises: (settings: ServerSettings) => Promises;
  /** The settings on which `promises` depends, and no secret. Absent: the system has no weak default, so no setting lowers its promise. */
  askSettings?: (at: Server) => Promise<Reported>;
  /** Rejects if the login is wrong. */
  ready: (at: Server) => Promise<boolean>;
  /** Whether these nodes are one cluster now. A job may still be joining them. */
  areJoined: (all: readonly Server[]) => Promise<boolean>;
  /** Creates tables or streams. It is repeated until it succeeds. */
  prepare?: (first: Server) => Promise<unknown>;
  /** Rejects if the login may not do what the workloads do. It follows `prepare`, and changes none of their data. */
  tryWork?: (first: Server) => Promise<unknown>;
  leader?: (at: Server) => ReturnType<NonNullable<SystemDefinition['leader']>>;
  /** The elements of the workload `set` in the node's own copy. */
  ownSet?: (at: Server) => Promise<readonly number[]>;
  /** The first one is the default. */
  workloads: Readonly<Record<string, (at: Server) => Promise<Session> | Session>>;
}>;
