import type { Command } from 'commander';
import { type HelpPage, withHelp } from '../help-page.ts';
import { collected, exampleSystem, jsonHelp, storeDefault } from '../help-texts.ts';
import type { CheckSystemOptions } from './check.ts';
import type { NewOptions } from './new.ts';
import type { UpOptions } from './up.ts';

/** Adds the subcommands to `systems`. Without one, it lists the bundled systems. */
export function addSystems(systems: Command, end: (status: number) => void): void {
  const list = async (): Promise<void> => end(await (await import('./list.ts')).listSystems());
  withHelp(systems, {
    notes: ['Without a command, it lists the bundled systems.'],
    example: ['systems new', 'systems new my-shop --roles'],
  }).action(list);
  withHelp(systems.command('list'), { example: ['systems list'] })
    .description('list the bundled systems')
    .action(list);
  withHelp(systems.command('new'), newHelp)
    .description('write a definition for your Compose file, or else a working example that you can adapt')
    .argument('[name]', 'name of the system; NAME.yaml is created here (default: that of the Compose project)')
    .argument('[files...]', 'Compose files in their order, also without a name (default: the one in this folder)')
    .option('--write <file or ->', 'the curl line of a write of your application; hunts check that its data comes back')
    .option('--read <file or ->', 'the curl line of the read that shows this data (default: it is searched for)')
    .option('--example', 'write the example store, even if this folder has a Compose file')
    .option('--client <kind>', 'the example with clients of this kind: http (default), program or module')
    .option('--roles', 'an example of several different programs, with a workload and a check of their own')
    .action(async (name: string | undefined, files: readonly string[], options: NewOptions) => {
      const words = [name, ...files].filter((word) => word !== undefined);
      end(await (await import('./new.ts')).newSystem(words, options, process.cwd()));
    });
  withHelp(systems.command('check'), checkHelp)
    .description('start a system once and report problems that would break a run')
    .argument('<system>', 'the file of a definition, or the name of a system')
    .option(
      '--environment <name>',
      'docker, process, sim or kubernetes (default: docker, if the definition describes containers)',
    )
    .option('--workload <name>', 'workload whose clients are tried (default: all of the definition)')
    .option('--set <key=value>', 'a setting of the system; can be repeated', collected)
    .option('--quorums <N/L/R/F or file>', 'quorums of the nodes, instead of those in the definition')
    .option('--unsafe-quorums', 'allow unsafe quorums')
    .option('--store <dir>', 'directory that keeps the logs after a problem, in STORE/checks', storeDefault)
    .option('--json', jsonHelp)
    .action(async (system: string, options: CheckSystemOptions) =>
      end(await (await import('./check.ts')).checkSystemCommand(system, options)),
    );
  withHelp(systems.command('up'), upHelp)
    .description('start a system and leave it up, so that you can try it with your own tools')
    .argument('<system>', 'the file of a definition, or the name of a system')
    .option('--environment <name>', 'docker or process (default: docker, if the definition describes containers)')
    .option('--workload <name>', 'workload whose operations are shown (default: the first one)')
    .option('--set <key=value>', 'a setting of the system; can be repeated', collected)
    .option('--store <dir>', 'directory for the logs, in STORE/checks', storeDefault)
    .action(async (system: string, options: UpOptions) =>
      end(await (await import('./up.ts')).systemUp(system, options)),
    );
}

const newHelp: HelpPage = {
  notes: [
    'It replaces no file. An example has its programs in the folder NAME (if that exists: NAME-example), and gets an image if you have a Dockerfile. Its clients are requests in YAML (http), a program in any language, or a module in JavaScript.',
    'With "--write -" you paste the line at a prompt, or pipe it in. The line itself works as the value too, but npm logs its arguments.',
  ],
  example: ['systems new', 'systems new deploy/compose.yaml --write -', 'systems new my-kv --example'],
};

const upHelp: HelpPage = {
  notes: ['Ctrl-C removes the nodes. Their logs stay only after a failure.'],
  statuses: '0 it worked, 254 a node or an operation has failed, 255 internal error',
  example: ['systems up examples/systems/my-kv-process.yaml'],
};

const checkHelp: HelpPage = {
  rare: ['--quorums', '--unsafe-quorums'],
  notes: [
    'It also tries each workload, fault and check of the definition in a short run. With --environment sim it simulates one seed twice, and reports whether the run repeats.',
    'It measures the failover and the recovery, and proposes times for the definition.',
  ],
  details: [
    'With real nodes it restarts each node, and tests that a client never sends a write twice. It follows load.rate, up to 40 operations a second.',
  ],
  statuses:
    '0 no problems, 1 a problem or a violation, 2 a part of the definition was not seen to work, 254 the definition does not work, 255 internal error',
  example: [`systems check ${exampleSystem}`],
};
