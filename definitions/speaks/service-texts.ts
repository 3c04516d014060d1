import { readdirSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { orElse } from '#foundation';
import { mountOf, serviceSettings, storedFiles, type UserProject } from '#harness/cluster';
import { smallText } from '../nodes/secrets-of-run.ts';
import type { ServiceTexts } from './server-settings.ts';

type File = readonly [path: string, text: string];

/** A folder also has data and documents, which say nothing about the settings. */
const settingsFile = /\.(?:conf|cnf|cfg|acl|sh|js)$|^Dockerfile/;

/** Reads the command, the variables and the files of a service. It does not look into its image. */
export function serviceTexts(name: string, project: UserProject): ServiceTexts {
  const service = project.file.services[name] ?? {};
  const { image = '', build, volumes = [], tmpfs = [] } = service;
  const { entrypoint, command, variables } = serviceSettings(service);
  const mounts = volumes.map(mountOf);
  const context = typeof build === 'string' ? build : build?.context;
  return {
    image,
    words: [...entrypoint, ...command],
    variables,
    files: Object.fromEntries([
      ...mounts.flatMap(({ type, source, target }) =>
        type === 'bind' && source !== undefined ? filesAt(source, target) : [],
      ),
      ...storedFiles(project.file, name).map(
        ([path, { file, content, environment: variable = '' }]): File => [
          path,
          file === undefined
            ? (content ?? project.variables[variable] ?? '')
            : smallText(resolve(project.folder, file)),
        ],
      ),
      ...(context === undefined ? [] : filesAt(resolve(project.folder, context), '.')),
    ]),
    tmpfs: [
      ...[tmpfs].flat().map((text) => String(text).replace(/:.*/, '')),
      ...mounts.flatMap(({ type, target }) => (type === 'tmpfs' ? target : [])),
    ],
  };
}

function filesAt(source: string, target: string): readonly File[] {
  const names = orElse(() => readdirSync(source).filter((name) => settingsFile.test(name)), ['']);
  return names.toSorted().map((name) => [posix.join(target, name), smallText(join(source, name))]);
}
