import { existsSync, readdirSync, statSync } from 'node:fs';
import { orElse, UsageError } from '#foundation';
import type { RunningService } from '#interfaces';

const prefixes = [
  'first',
  'parallel_driver',
  'serial_driver',
  'singleton_driver',
  'anytime',
  'eventually',
  'finally',
] as const;

export type Prefix = (typeof prefixes)[number];

/** An executable of a test template. `path` is in its service. */
export type TestCommand = Readonly<{
  service: RunningService;
  template: string;
  name: string;
  prefix: Prefix;
  path: string;
}>;

type TemplateFile = Omit<TestCommand, 'prefix'> & Readonly<{ prefix: Prefix | undefined; isExecutable: boolean }>;

export const templatesFolder = '/opt/antithesis/test/v1';

/** The test commands in the files that the services have now; none: a service is the workload. @throws UsageError if no template can run */
export function testCommands(services: readonly RunningService[]): readonly TestCommand[] {
  const commands = services.flatMap(filesOf).flatMap(({ prefix, isExecutable, ...file }) => {
    if (prefix === undefined) return [];
    if (isExecutable) return { ...file, prefix };
    throw new UsageError(
      `the test command ${file.path} of ${file.service.name} is not executable. Use "chmod +x", or give it the prefix helper_.`,
    );
  });
  const holder = services.find((service) => existsSync(service.pathOf(templatesFolder)));
  if (commands.some(isLoad) || holder === undefined) return commands;
  throw new UsageError(
    commands.length === 0
      ? `no service has a test command. Put one into ${templatesFolder}/NAME/ of ${holder.name}, such as parallel_driver_write. If a service is the workload, remove ${templatesFolder}.`
      : `no test template has a driver or an anytime_ command. Add one to ${templatesFolder}/${commands[0]?.template}/.`,
  );
}

/** The executables in templates that are neither commands nor helpers. Their prefix may be mistyped. */
export function ignoredFiles(services: readonly RunningService[]): readonly string[] {
  const files = services.flatMap(filesOf).filter(({ prefix, isExecutable }) => isExecutable && prefix === undefined);
  return [...new Set(files.map(({ template, name }) => `${template}/${name}`))];
}

export function isDriver({ prefix }: TestCommand): boolean {
  return prefix.endsWith('_driver');
}

/** Whether the command runs during faults. */
export function isLoad(command: TestCommand): boolean {
  return isDriver(command) || command.prefix === 'anytime';
}

function filesOf(service: RunningService): readonly TemplateFile[] {
  return namesIn(service, templatesFolder).flatMap((template) =>
    namesIn(service, `${templatesFolder}/${template}`).flatMap((name) => {
      const path = `${templatesFolder}/${template}/${name}`;
      const status = statSync(service.pathOf(path), { throwIfNoEntry: false });
      if (status?.isDirectory() === true) return [];
      const prefix = prefixes.find((one) => name.startsWith(`${one}_`));
      return { service, template, name, path, prefix, isExecutable: ((status?.mode ?? 0) & 0o111) !== 0 };
    }),
  );
}

/** Without helpers. */
function namesIn(service: RunningService, folder: string): readonly string[] {
  return orElse(() => readdirSync(service.pathOf(folder)), [])
    .filter((name) => !name.startsWith('helper_'))
    .toSorted();
}
