import { $, sleep } from 'zx';

const waitsMax = 120;
const waitMs = 500;

/** Waits for the engine that was just started. @throws Error with the result of `complaints` */
export async function awaitEngine(complaints: () => Promise<Readonly<{ stdout: string }>>): Promise<void> {
  for (let count = 0; count < waitsMax; count += 1) {
    if ((await engineVersion()) !== null) return;
    await sleep(waitMs);
  }
  throw new Error(
    `Docker did not respond within ${(waitsMax * waitMs) / 1000} s. Output:\n${(await complaints()).stdout}`,
  );
}

/** Null when no engine answers. */
export async function engineVersion(): Promise<string | null> {
  const { ok, stdout } = await $({ nothrow: true, quiet: true })`docker version --format ${'{{.Server.Version}}'}`;
  return ok ? stdout.trim() : null;
}
