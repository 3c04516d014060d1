import { endDockerFaults } from '../docker/end-faults.ts';
import { resumeProcesses } from '../left-overs/remove-left-overs.ts';

// Started by `startWatchdog` after the controller has died. Its output is discarded; `clean` reports what is left.

const timeLimitMs = 60_000;
const [runDirectory = ''] = process.argv.slice(2);

setTimeout(() => process.exit(1), timeLimitMs).unref();
resumeProcesses(runDirectory);
await endDockerFaults(runDirectory);
