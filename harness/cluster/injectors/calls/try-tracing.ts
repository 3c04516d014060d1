import { execa } from 'execa';
import { errorLine } from '#foundation';
import { TracedCalls } from './traced-calls.ts';
import { missingTracing } from './tracing-remedy.ts';

/** Traces a process that it starts for this. Returns why that failed, with the remedy if one is known; null: it worked. */
export async function tryTracing(): Promise<string | null> {
  const missing = missingTracing('processes');
  if (missing !== null) return missing;
  const child = execa('cat', { reject: false }); // it waits for input
  const { pid } = child;
  try {
    if (pid === undefined) return 'the program "cat" could not be started';
    await using calls = new TracedCalls({ node: 'a test process', directory: '/', processes: async () => [pid] });
    await calls.arm([{ call: 'sync', files: null, nth: 1, delayMs: 0, outcome: 'run' }]);
    return null;
  } catch (error) {
    const line = errorLine(error);
    return line.includes('EPERM') ? `${line} A container needs --cap-add SYS_PTRACE.` : line;
  } finally {
    child.kill('SIGKILL');
    await child;
  }
}
