import { describe, expect, test } from 'vitest';
import { kept, run, storeWithAgent, useStores } from './testing/container-runs.ts';

// The acceptance case `named-processes` has their exits, and `upgraded-images` has the fault `upgrade`.

useStores();

describe('a named process', { tags: ['docker'] }, () => {
  test('is killed, restarted and paused while its node keeps running', async () => {
    const system = storeWithAgent('echo agent begins; exec sleep 1000');
    const { status, stdout, stderr } = await run(system, '--nemesis kill@agent:n1,pause@agent:all --time-limit 16');
    expect(status, `${stdout}${stderr}`).toBe(0);
    expect(kept('history.jsonl')).toContain('agent of n1 is gone');
    expect(kept('history.jsonl')).toContain('agent of n3 is stopped');
    expect(kept('nodes/n1/node.log').match(/agent begins/g)).toHaveLength(2);
    expect(kept('definition.yaml')).toContain('agent:');
    expect(kept('images.json')).toContain('"n3": "sha256:');
  });
});
