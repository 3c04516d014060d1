import { fileTextOrNull } from '#foundation';

const everyMs = 250;
/** Signal 15 in the masks of /proc/PID/status. */
const sigtermBit = 1n << 14n;

/** Whether a process catches SIGTERM, or blocks it to read it later. Null: it has ended. */
function handlesSigterm(pid: number): boolean | null {
  const masks = [...(fileTextOrNull(`/proc/${pid}/status`) ?? '').matchAll(/^Sig(?:Cgt|Blk):\s*([\da-f]+)$/gm)];
  return masks.length === 0 ? null : masks.some(([, mask]) => (BigInt(`0x${mask}`) & sigtermBit) !== 0n);
}

/**
 * Watches whether any process of a node handles SIGTERM, because that cannot be seen after its end. The result ends the watch, and is true if
 * none did. Listing the processes is slow, so that happens ever more seldom.
 */
export function watchSigterm(listed: () => readonly number[]): () => boolean {
  let pids: readonly number[] = [];
  let lacksHandler = false;
  let looks = 0;
  const timer = setInterval(() => {
    looks += 1;
    if (Number.isInteger(Math.log2(looks))) pids = listed();
    const answers = pids.map(handlesSigterm);
    if (answers.some((answer) => answer !== null)) lacksHandler = !answers.includes(true);
    if (answers.includes(true)) clearInterval(timer);
  }, everyMs).unref();
  return () => {
    clearInterval(timer);
    return lacksHandler;
  };
}
