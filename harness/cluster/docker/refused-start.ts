import { hiddenSecrets, type Secrets, UsageError } from '#foundation';
import { refusalStatus } from './engine.ts';
import { EngineError } from './engine-error.ts';

export type RefusedStart = Readonly<{
  system: string;
  node: string;
  /** What the definition gives as the command: a string for the shell, a list, or nothing. */
  command: 'string' | 'list' | 'none';
  secrets: Secrets;
}>;

export const noCommand = 'its image has no CMD or ENTRYPOINT. Add "command" to the definition.';

/**
 * The engine's refusal to create or start the container of a defined node. If the image or the command is at fault, it becomes a
 * UsageError in plain words. Other errors keep their text, without secrets.
 */
export function refusedStart(error: unknown, { system, node, command, secrets }: RefusedStart): unknown {
  if (!(error instanceof Error) || refusalStatus(error) === null) return error;
  const said = hiddenSecrets(error.message, secrets);
  const problem = problemIn(said, command);
  return problem === null ? new EngineError(said) : new UsageError(`${system}: ${node} cannot start: ${problem}`);
}

function problemIn(said: string, command: RefusedStart['command']): string | null {
  if (/no command specified/i.test(said)) return noCommand;
  const [, account] = /unable to find ((?:user|group) [^\s:]+)/.exec(said) ?? [];
  if (account !== undefined) return `its image has no ${account}. Correct USER in the Dockerfile.`;
  // runc, then crun
  const [, program, why = ''] =
    /exec: \\?"(.*?)\\?": (.*)/s.exec(said) ?? /executable file `(.*?)` (.*)/s.exec(said) ?? [];
  if (program === undefined) return null;
  return programProblem({ program, why, command });
}

/** Why a container cannot run `program`, with the remedy. `why`: the words of the runtime. Null: they are not known. */
export function programProblem({
  program,
  why,
  command,
}: Readonly<{ program: string; why: string; command: RefusedStart['command'] }>): string | null {
  const place = command === 'none' ? 'CMD and ENTRYPOINT of the image' : '"command" in the definition';
  if (/permission denied|is a directory/i.test(why)) {
    return `${program} in its image is not executable. Give it the permission (chmod +x), or check ${place}.`;
  }
  if (!/not found|no such file|not a directory/i.test(why)) return null;
  if (program === '/bin/sh' && command === 'string') {
    return 'its image has no /bin/sh, which a "command" in one string needs. Write it as a list, which needs no shell: command: [/my-server, --id, "{node}"]';
  }
  if (program === '/bin/sh' && command === 'none') {
    return 'its image has no /bin/sh, which a CMD or ENTRYPOINT in one string needs. Write it as a list: CMD ["/my-server", "--verbose"]';
  }
  const words = /\s/.test(program) ? ' The program and each argument are separate items of the list.' : '';
  return `its image has no program "${program}". Check ${place}.${words}`;
}
