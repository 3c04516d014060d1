import { release } from 'node:os';
import { NoRoute } from '#foundation';
import { missingForTracer, missingPageSize } from '#simulator/tracer/availability';
import { controllerVariable } from '../../injectors/controller-variable.ts';
import { missingSupervision } from '../../simulated/supervised-environment.ts';
import { findEngine, isEngine } from '../engine.ts';
import { whyNoController } from './controller-place.ts';

/** This machine cannot simulate, but a privileged container of its engine may. The command starts again there, if the user permits it. */
export class CannotSimulate extends NoRoute {
  /** For programs that use the library, it is the same refusal as without an engine. */
  override readonly code = 'USAGE';
  /** What the simulator lacks, without the remedy. */
  readonly lack: string;

  /** `missing`: what the simulator lacks, with the remedy. */
  constructor(missing: string) {
    super(
      `environment "sim" cannot be used here: ${missing.replace(/\.$/, '')}`,
      'The command "ballotproof" can simulate in a container, with --privileged',
    );
    this.lack = missing.replace(/[.;](?: (?![^(]*\)).*)?$/, '');
  }
}

/** For a command that will simulate a definition, before it prints anything. Without an engine it does nothing. @throws CannotSimulate */
export async function moveEarlyToSimulate(): Promise<void> {
  const missing = missingSupervision();
  if (missing !== null && (await whyNoSimulatingContainer()) === null) throw new CannotSimulate(missing);
}

/** Why simulations cannot move into a container; null if they can. */
export async function whyNoSimulatingContainer(): Promise<string | null> {
  if (process.env[controllerVariable] !== undefined) return 'the command has moved into one already';
  const engine = await findEngine();
  if (!isEngine(engine)) return engine.reason;
  const ofEngine = { platform: 'linux', arch: engine.architecture, ffiFolder: 'downloaded' };
  // A container on this kernel has the same size of pages.
  const ofKernel = engine.kernel === release() ? missingPageSize() : null;
  return missingForTracer(ofEngine) ?? ofKernel ?? whyNoController(engine.docker);
}
