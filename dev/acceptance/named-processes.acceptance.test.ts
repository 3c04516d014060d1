import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { kept, run, storeWithAgent, useStores } from '../../cli/testing/container-runs.ts';

useStores();

describe('a named process', { tags: ['docker'] }, () => {
  test('that is restarted still reaches the log, with its alarm and without secrets', async () => {
    vi.stubEnv('AGENT_KEY', 'k7-Qw9zLm2Xv4Rt8');
    onTestFinished(() => void vi.unstubAllEnvs());
    const agent = 'echo agent has $AGENT_KEY; mkdir /began || { sleep 2; exit 4; }; exec sleep 1000';
    const system = storeWithAgent(`${agent}\nsecrets: [AGENT_KEY]`);
    const { stdout, stderr } = await run(system, '--nemesis kill@agent:n1 --time-limit 12');
    expect(unwrapped(stdout), stderr).toContain('ended by itself: agent, with status 4');
    expect(kept('nodes/n1/node.log').match(/agent has \[AGENT_KEY\]/g)).toHaveLength(2);
  });

  test('may exit after an injected error, but not after the heal', { tags: ['container-tracing'] }, async () => {
    const writer = 'while echo line >>/agent.log; do sleep 0.02; done; exit 5';
    const system = storeWithAgent(
      `mkdir /began && { ${writer}; }; while [ -e /node/may-end ]; do sleep 0.1; done; exit 6`,
    );
    const { stdout, stderr } = await run(system, '--nemesis error:write-eio=agent.log@n1 --time-limit 8');
    expect(kept('nodes/n1/node.log'), `${stdout}${stderr}`).toContain('agent ended during a fault, with status 5');
    expect(kept('summary.txt').match(/(?<=^ {2}- )n\d raised an alarm.*/gm)).toEqual([
      expect.stringMatching(/^n1.*agent, with status 6$/),
    ]);
  });
});
