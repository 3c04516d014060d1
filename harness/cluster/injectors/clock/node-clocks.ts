import { join } from 'node:path';
import { OperatingError } from '#foundation';
import type { Clock, ClockMode } from '#interfaces';
import type { ClockedNode } from './clock-fault.ts';
import { ClockFile, type ClockSetting } from './clock-file.ts';
import { readClocks } from './clock-reading.ts';
import { faketimeVariables } from './faketime.ts';
import type { ServerClocks } from './server-clocks.ts';

/** The library that changes the clocks of a node, with its path as the node sees it, and the mode. Null: it is not installed. */
export type ClockInterposition = Readonly<{ mode: ClockMode; library: string | null }>;

export type NodeClocksParts = Readonly<{
  node: string;
  /** Null: the clocks cannot be changed. */
  interposition: ClockInterposition | null;
  /** The node's directory, and its path as the node sees it (default: the same). */
  directory: string;
  directoryInside?: string;
}>;

/** The clocks of one node, across all its starts. */
export class NodeClocks {
  /** Environment variables that the node needs at its start. */
  readonly variables: Readonly<Record<string, string>>;
  readonly #node: string;
  readonly #file: ClockFile | null = null;
  #beganAtMs: number = performance.now();

  constructor({ node, interposition, directory, directoryInside = directory }: NodeClocksParts) {
    this.#node = node;
    if (interposition === null) {
      this.variables = {};
      return;
    }
    this.#file = new ClockFile(fileIn(directory));
    this.variables = faketimeVariables({ ...interposition, file: fileIn(directoryInside) });
  }

  /** Sets the start of the node's process: `agoMs` ago. */
  processBegan(agoMs: number): void {
    this.#beganAtMs = performance.now() - agoMs;
  }

  /** Sets the clocks from now on. @throws OperatingError CLOCKS_LEFT_ALONE */
  turn(setting: ClockSetting): void {
    if (this.#file === null) {
      throw new OperatingError(
        'CLOCKS_LEFT_ALONE',
        `${this.#node} was started without a library that can change its clocks.`,
      );
    }
    this.#file.turn(setting, () => performance.now() - this.#beganAtMs);
  }
}

/** A node with changeable clocks. `status` returns null if the node does not respond. */
export type StatedNode = Readonly<{
  node: string;
  clocks: NodeClocks;
  serverClocks?: ServerClocks | null;
  status(): Promise<unknown>;
}>;

/** Adapts a node to clock faults. `clock`: the controller's clock. */
export function clockedNode(stated: StatedNode, clock: Clock): ClockedNode {
  const { node, serverClocks = null } = stated;
  if (serverClocks !== null) {
    return {
      node,
      isOverheard: true,
      turnClock: (setting) => serverClocks.turn(setting),
      readClocks: () => serverClocks.read(),
    };
  }
  return {
    node,
    turnClock: (setting) => stated.clocks.turn(setting),
    readClocks: () => readClocks(clock, () => stated.status()),
  };
}

function fileIn(directory: string): string {
  return join(directory, 'clock', 'faketime');
}
