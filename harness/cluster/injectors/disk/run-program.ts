import { execa } from 'execa';

/** Runs a program and returns its output, without the last line feed. Rejects with its error output. */
export async function runProgram(file: string, ...args: readonly string[]): Promise<string> {
  return (await execa(file, args)).stdout;
}
