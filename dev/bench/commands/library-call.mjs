// One call of the library for `npm run bench -- commands`: library-call.mjs NAME ARGUMENT…. Exit status 1: its answer is wrong.

import { readFileSync } from 'node:fs';

const calls = {
  async runTest(system, timeLimit) {
    const { runTest } = await import('ballotproof/run');
    const options = { environment: 'sim', nemesis: 'pause', nemesisInterval: '2s', rate: 100, seed: 1 };
    return (await runTest({ system, timeLimit, ...options })).verdict === 'valid';
  },
  async checkHistory(path) {
    const { checkHistory } = await import('ballotproof/checker');
    const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
    const events = lines.map((line) => JSON.parse(line));
    return checkHistory(events, { model: 'register' }).kind === 'valid';
  },
  async checkChange(from, to) {
    const { checkChange, parseSetting } = await import('ballotproof/quorums');
    return checkChange(parseSetting(from), parseSetting(to)).safety === 'safe';
  },
  async paretoSettings(nodes) {
    const { paretoSettings } = await import('ballotproof/quorums');
    return paretoSettings(Number(nodes)).length > 0;
  },
};

const [name, ...given] = process.argv.slice(2);
process.exitCode = (await calls[name](...given)) ? 0 : 1;
