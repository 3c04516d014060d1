#!/usr/bin/env node
import { existsSync } from 'node:fs';
import module from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

// The command. Whatever goes wrong here ends with 255, never with 1: that status means that a cluster was convicted.

const nodeMin = { major: 20, minor: 15 };
const harnessFailed = 255;

process.exitCode = harnessFailed; // also when the work below stops without an answer
for (const event of ['uncaughtException', 'unhandledRejection']) {
  process.on(event, (error) => {
    console.error(error);
    process.exit(harnessFailed);
  });
}

const [major, minor] = process.versions.node.split('.').map(Number);
if (major < nodeMin.major || (major === nodeMin.major && minor < nodeMin.minor)) {
  console.error(
    `Ballotproof needs Node ${nodeMin.major}.${nodeMin.minor} or newer, and this is ${process.version}: install a newer Node.`,
  );
  process.exit(harnessFailed);
}
void run();

async function run() {
  // A package has its bundles and no scripts. A checkout makes the bundles anew when a source was changed.
  const checkout = new URL('../dev/scripts/ready-checkout.mjs', import.meta.url);
  // The controller's container runs the bundles of the command that started it, whose bundler may be for another system.
  if (existsSync(checkout) && !process.env.BALLOTPROOF_CONTROLLER) await (await import(checkout.href)).readyCheckout();
  // Compiled code is kept, also for the nodes that a run starts: a second start is several times faster.
  // `doctor` leaves no files.
  if (process.argv[2] !== 'doctor') {
    process.env.NODE_COMPILE_CACHE ??= join(tmpdir(), 'node-compile-cache');
    module.enableCompileCache?.(process.env.NODE_COMPILE_CACHE);
  }
  const { main } = await import('../dist/cli/main.js');
  const status = await main(process.argv.slice(2));
  process.stdout.write('', () => process.exit(status)); // only once all that went into a pipe has left
}
