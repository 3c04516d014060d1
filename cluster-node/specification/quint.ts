import type { QuintEx } from '@informalsystems/quint';
import { newIdGenerator } from '@informalsystems/quint/dist/src/idGenerator.js';
import { type ItfValue, ofItfValue, toItf } from '@informalsystems/quint/dist/src/itf.js';
import { parse } from '@informalsystems/quint/dist/src/parsing/quintParserFrontend.js';
import { fileSourceResolver } from '@informalsystems/quint/dist/src/parsing/sourceResolver.js';
import { newRng } from '@informalsystems/quint/dist/src/rng.js';
import { Evaluator } from '@informalsystems/quint/dist/src/runtime/impl/evaluator.js';
import { newTraceRecorder } from '@informalsystems/quint/dist/src/runtime/trace.js';
import { InvariantViolation, invariant, isObject } from '#foundation';
import type { CardinalitySetting } from '#quorums';

/** A `.qnt` file of this folder that has the actions `start` and `step`. */
export type QuintModule = 'search' | 'replicas' | 'recorded';

export type Simulation = Readonly<{ seed: number; samples: number; steps: number }>;

/**
 * A module of the specification with these quorum sizes, in the evaluator of `quint run --backend=typescript`. It runs in this process:
 * the command needs seconds to start, and could take the steps of a run only as source text. Quint's default backend is never loaded,
 * because it downloads a program.
 */
export class Quint {
  readonly #table: ReturnType<typeof parse>['table'];
  readonly #expressions: Readonly<Record<'start' | 'step' | 'agreement' | 'always', QuintEx>>;
  #follower: Evaluator | null = null;

  /** `directory`: the folder with the `.qnt` files. */
  constructor(module: QuintModule, setting: CardinalitySetting, directory: string = import.meta.dirname) {
    const path = fileSourceResolver().lookupPath(directory, 'main.qnt');
    const { modules, table, errors } = parse(newIdGenerator(), path.toSourceName(), path, mainModule(module, setting));
    invariant(errors.length === 0, 'the specification parses', { errors: errors.map(({ message }) => message) });
    const declarations = modules.find(({ name }) => name === 'main')?.declarations ?? [];
    const expression = (name: string): QuintEx => {
      const found = declarations.find((one) => one.kind === 'def' && one.name === name);
      invariant(found?.kind === 'def', 'the main module has this definition', { name });
      return found.expr;
    };
    this.#table = table;
    this.#expressions = {
      start: expression('mainStart'),
      step: expression('mainStep'),
      agreement: expression('mainAgreement'),
      always: expression('mainAlways'),
    };
  }

  /** Simulates until `agreement` is violated. `violation`: the states of that behaviour; null: there was none. */
  search({ seed, samples, steps }: Simulation): Readonly<{ samples: number; violation: readonly unknown[] | null }> {
    const outcome = this.#simulate(this.#expressions.agreement, { seed, samples, steps }, 1);
    return { samples: outcome.samples, violation: outcome.isViolated ? (outcome.traces[0] ?? []) : null };
  }

  /** The states of `samples` random behaviours, whether or not they violate `agreement`. */
  behaviours(simulation: Simulation): readonly (readonly unknown[])[] {
    return this.#simulate(this.#expressions.always, simulation, simulation.samples).traces;
  }

  /**
   * Gives `input` to the variable of that name, and takes one step for each of its elements. `taken`: the number of steps that were
   * possible.
   */
  follow(input: readonly ItfValue[]): Readonly<{ taken: number; agrees: boolean }> {
    const evaluator = (this.#follower ??= this.#evaluator(0, 1));
    const holds = (expression: QuintEx): boolean => {
      const result = evaluator.evaluate(expression);
      if (result.isLeft())
        throw new InvariantViolation('Quint evaluates the specification', { error: result.value.message });
      return result.value.kind === 'bool' && result.value.value;
    };
    const { start, step, agreement } = this.#expressions;
    // The evaluator learns the names of the variables when it first reads an action.
    if (evaluator.varNames().length === 0) evaluator.evaluate(start);
    const name = evaluator.varNames().find((one) => one.endsWith('input'));
    invariant(name !== undefined, 'the module has a variable for its input', {});
    evaluator.reset();
    evaluator.updateState(ofItfValue({ [name]: [...input] }, () => 0n));
    invariant(holds(start), 'a behaviour can start', {});
    evaluator.shift();
    let taken = 0;
    for (; taken < input.length && holds(step); taken += 1) evaluator.shift();
    return { taken, agrees: holds(agreement) };
  }

  #simulate(
    property: QuintEx,
    { seed, samples, steps }: Simulation,
    kept: number,
  ): Readonly<{ samples: number; isViolated: boolean; traces: readonly (readonly unknown[])[] }> {
    const evaluator = this.#evaluator(seed, kept);
    const { start, step } = this.#expressions;
    const outcome = evaluator.simulate(start, step, property, [], [], samples, steps, kept);
    invariant(outcome.status !== 'error', 'Quint evaluates the specification', { error: outcome.errors[0]?.message });
    const traces = outcome.bestTraces.map(({ states }) =>
      toItf(evaluator.varNames(), states).unwrap().states.map(plain),
    );
    return { samples: outcome.samples, isViolated: outcome.status === 'violation', traces };
  }

  #evaluator(seed: number, kept: number): Evaluator {
    // Quint's generator is a counter, so neighbouring seeds would repeat each other's samples.
    const rng = newRng(BigInt(seed) << 32n);
    return new Evaluator(this.#table, newTraceRecorder(0, rng, kept), rng);
  }
}

/** The source of a module that gives `module` its quorum sizes. */
function mainModule(module: QuintModule, { nodes, phase1, classic, fast }: CardinalitySetting): string {
  return `module main {
    import ${module}(N = ${nodes}, L = ${phase1}, R = ${classic}, F = ${fast ?? 0}).* from "./${module}"
    action mainStart = start
    action mainStep = step
    val mainAgreement = agreement
    val mainAlways = true
  }`;
}

/** A value in Quint's trace format, ITF, as plain data: sets and tuples become lists, maps become lists of pairs, names lose their module. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (!isObject(value)) return value;
  if ('#bigint' in value) return Number(value['#bigint']);
  const collection = value['#set'] ?? value['#map'] ?? value['#tup'];
  if (collection !== undefined) return plain(collection);
  const fields = Object.entries(value).filter(([name]) => name !== '#meta');
  return Object.fromEntries(fields.map(([name, field]) => [name.split('::').at(-1), plain(field)]));
}
