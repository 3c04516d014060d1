import { errorLine } from '#foundation';
import { Timer } from '../clock/agenda.ts';
import type { SupervisorLink } from '../control/ask.ts';
import { MS } from '../linux.ts';
import type { ControllerEvent } from '../protocol.ts';
import { Refusal } from '../refusals/refusal.ts';
import type { World } from '../world.ts';
import { EventLoop, runEach } from './event-loop.ts';

/** The export `controlInside` of the controller's module. It gets the arguments of a traced controller. */
export type InnerProgram = (args: readonly string[], link: SupervisorLink) => Promise<void>;

/** The controller has done something that only a traced one can do. */
export class NeedsTracing extends Refusal {}

/**
 * A controller that runs in the supervisor's own thread, which saves the start of Node and a stop at each of its system calls. While its code
 * runs, `replaceBuiltins` gives it the timers, sockets and files of the simulation.
 */
export class InnerController {
  /** The controller whose code runs now; null: that of the supervisor does. */
  static current: InnerController | null = null;
  readonly world: World;
  readonly loop: EventLoop;
  readonly #variables: NodeJS.ProcessEnv;
  readonly #outerVariables = process.env;
  readonly #events: string[] = [];
  readonly #ringForEvents: () => void;
  /** The work that Node would give to its pool of threads, and the callbacks of what has been done. */
  readonly #jobs: (() => void)[] = [];
  readonly #results: (() => void)[] = [];
  readonly #ringForResults: () => void;
  readonly #alarm = new Timer(() => void (this.#isDue = true));
  #isDue = true;
  #onEvent: (line: string) => void = () => undefined;
  /** It ends the run, even if the controller catches it. */
  #failure: Readonly<{ error: unknown }> | null = null;

  /** `answer`: as in `SupervisorLink`. */
  constructor(world: World, program: InnerProgram, answer: SupervisorLink['answer']) {
    const { controller, inner } = world.request;
    this.world = world;
    this.loop = new EventLoop(world.agenda);
    this.#variables = { ...controller.env };
    this.#ringForEvents = this.loop.bell(() => this.#events.splice(0).forEach((line) => this.#onEvent(line)));
    this.#ringForResults = this.loop.bell(() => runEach(this.#results.splice(0)));
    world.clients.beginLife();
    const link: SupervisorLink = {
      answer: (request) => this.outside(() => answer(request)),
      listen: (onEvent) => void (this.#onEvent = onEvent),
    };
    this.loop.immediates.push(() => {
      program(inner?.args ?? [], link)
        .then(() => this.outside(() => this.#exit()))
        .catch(this.#noteCrash);
    });
  }

  send(event: ControllerEvent): void {
    this.#events.push(JSON.stringify(event));
    this.#ringForEvents();
    this.world.clients.noteChange();
  }

  /** Runs the controller until it waits, and sends what it has written. @throws Refusal */
  run(): void {
    const { world } = this;
    const { clients } = world;
    while (world.end === null) {
      if (!this.#isDue && !clients.settle()) return;
      this.#isDue = false;
      if (this.#runLoop()) clients.noteChange();
      if (this.#failure !== null) throw this.#failure.error;
      for (const job of this.#jobs.splice(0)) job();
    }
  }

  /** Runs code of the supervisor for the controller. */
  outside<Result>(act: () => Result): Result {
    if (this.#failure !== null) throw this.#failure.error;
    const before = InnerController.current;
    this.#switchTo(null);
    try {
      return act();
    } catch (error) {
      this.#failure = { error };
      throw error;
    } finally {
      this.#switchTo(before);
    }
  }

  /** Ends the run. `what` names the function or the address. */
  refuse(what: string): never {
    return this.outside(() => {
      throw new NeedsTracing(`the controller uses ${what}`);
    });
  }

  /** Performs `work` when the loop waits, as a thread of Node's pool would. `waitNs` may name a time that passes before that. */
  inPool<Result>(work: () => Result, waitNs: () => number = () => 0): Promise<Result> {
    return new Promise((resolve, reject) => {
      const perform = (): void => {
        try {
          const result = work();
          this.#results.push(() => resolve(result));
        } catch (error) {
          this.#results.push(() => reject(error instanceof Error ? error : new Error(String(error))));
        }
        this.#ringForResults();
        this.world.clients.noteChange();
      };
      this.#jobs.push(() => {
        const delayNs = waitNs();
        if (delayNs === 0) return perform();
        this.world.agenda.after(delayNs, () => {
          this.#jobs.push(perform);
          this.#isDue = true;
        });
      });
    });
  }

  /** Returns whether it had something to do. */
  #runLoop(): boolean {
    const { world, loop } = this;
    let turns = 0;
    this.#switchTo(this);
    try {
      while (world.end === null && this.#failure === null && loop.turn()) turns += 1;
    } catch (error) {
      this.#noteCrash(error);
    }
    this.#switchTo(null);
    const nextMs = loop.timers.nextMs;
    if (nextMs !== null && !(this.#alarm.isSet && this.#alarm.atNs === nextMs * MS))
      world.agenda.set(this.#alarm, nextMs * MS);
    return turns > 0;
  }

  /** A traced controller waits for its threads when it exits, so its last packets leave. */
  #exit(): void {
    const { world } = this;
    world.clients.noteChange();
    world.clients.settle();
    world.end ??= { kind: 'exited', exit: { code: 0 } };
  }

  /** A traced controller will report the same error, unless it comes from a difference between the two. */
  readonly #noteCrash = (error: unknown): void => {
    this.#failure ??= { error: new NeedsTracing(`the controller has failed with ${errorLine(error)}`) };
  };

  /** For the event `unhandledRejection`. */
  static readonly onRejection: (error: unknown) => void = (error) => {
    if (InnerController.current === null) throw error;
    InnerController.current.#noteCrash(error);
  };

  #switchTo(controller: InnerController | null): void {
    InnerController.current = controller;
    process.env = controller === null ? this.#outerVariables : this.#variables;
  }
}
