import { NodeFiles } from '#harness/stored';
import type {
  Exit,
  FailedStart,
  NodeAddress,
  NodeCalls,
  NodeFile,
  NodeTraffic,
  StartAs,
  StartOccasion,
} from '#interfaces';
import { type LogMark } from '#interfaces';
import { ask, nodePlaces } from '#simulator';
import type { NodeDriver, Started } from '../drivers.ts';
import { NodeClocks } from '../injectors/clock/node-clocks.ts';
import type { ServerClocks } from '../injectors/clock/server-clocks.ts';
import type { FaultyDisk } from '../injectors/disk/node-disk.ts';
import type { NodeLife } from '../injectors/faulty-node.ts';
import type { FileTables } from '../injectors/file-table.ts';
import type { ControllerEvents } from './controller-events.ts';
import { supervisedCalls, supervisedClocks, supervisedDisk } from './supervised-faults.ts';

/** A node under the supervisor, whether it runs a program of this machine or an image. */
export abstract class SupervisedDriver implements NodeDriver {
  abstract readonly kind: FailedStart['driver'];
  abstract readonly address: NodeAddress;
  readonly node: string;
  readonly files: NodeFiles;
  readonly dataDirectory: string;
  readonly clocks: NodeClocks;
  readonly serverClocks: ServerClocks;
  readonly disk: FaultyDisk;
  readonly calls: NodeCalls;
  readonly fileTables: FileTables;
  readonly logStamps: LogMark[] = [];
  readonly watchCrashes: (onCrash: (exit: Exit) => void) => void;

  constructor(node: string, events: ControllerEvents) {
    this.node = node;
    this.files = new NodeFiles(nodePlaces(node).directory);
    this.dataDirectory = this.files.data;
    this.clocks = new NodeClocks({ node, interposition: null, directory: this.files.directory });
    this.serverClocks = supervisedClocks(node);
    this.disk = supervisedDisk(node);
    this.calls = supervisedCalls(node, events);
    this.watchCrashes = (onCrash) => void events.crashWatchers.set(node, onCrash);
    this.fileTables = {
      of: async (pid) => ask('fileTable', node, pid),
      limit: async (pid, limit) => ask('limitFiles', node, pid, limit),
    };
  }

  abstract start(occasion: () => Promise<StartOccasion>, as?: StartAs): Promise<Started>;

  abstract readFile(file: NodeFile): Promise<Buffer>;

  async erase(next: 'first' | 'kept' = 'first'): Promise<void> {
    ask('erase', this.node, next);
  }

  async saveData(): Promise<() => Promise<void>> {
    ask('keepData', this.node);
    return () => this.erase('kept');
  }

  async life(): Promise<NodeLife | null> {
    const life = ask('life', this.node);
    return life === null
      ? null
      : { key: String(life.start), process: `pid ${life.pid}`, state: life.isPaused ? 'T' : 'S' };
  }

  async pid(): Promise<number | null> {
    return ask('life', this.node)?.pid ?? null;
  }

  signal(name: NodeJS.Signals): void {
    ask('signal', this.node, name);
  }

  beginEnd(): void {
    ask('beginEnd', this.node);
  }

  syncDisk(): void {
    ask('syncDisk', this.node);
  }

  unplug(): void {
    ask('unplug', this.node);
  }

  async openPorts(): Promise<readonly number[]> {
    return ask('openPorts', this.node);
  }

  traffic(): NodeTraffic {
    return ask('traffic', this.node);
  }

  async saveLog(): Promise<void> {
    for (const mark of ask('saveTimedLog', this.node)) this.logStamps.push(mark);
  }

  async close(): Promise<void> {
    this.signal('SIGKILL');
  }
}
