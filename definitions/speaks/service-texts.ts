import { readdirSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { isObject, itemsOf, orElse } from '#foundation';
import { type ComposeService, imageSettings, mountOf, serviceSettings, type UserProject } from '#harness/environments';
import { smallText } from '../nodes/secrets-of-run.ts';
import type { ServiceTexts } from './server-settings.ts';

type File = readonly [path: string, text: string];

/** A folder also has data and documents, which say nothing about the settings. */
const settingsFile = /\.(?:conf|cnf|cfg|acl|sh|js)$|^Dockerfile/;

/** Reads the command, the variables and the files of a service. It does not look into its image. */
export function serviceTexts(service: ComposeService, project: UserProject): ServiceTexts {
  const { image = '', build, volumes = [], tmpfs = [] } = service;
  const { entrypoint, command, variables } = serviceSettings(service, imageSettings({}));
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
      ...storedFiles(service, project),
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

function storedFiles(service: ComposeService, { file, folder, variables }: UserProject): readonly File[] {
  return Object.entries({ configs: '/', secrets: '/run/secrets' }).flatMap(([kind, place]) =>
    itemsOf(service[kind]).map((entry): File => {
      const { source = '', target = source } = textFields(isObject(entry) ? entry : { source: entry });
      const all = file[kind];
      const { file: path, content, environment = '' } = textFields(isObject(all) ? all[source] : null);
      const text = path === undefined ? (content ?? variables[environment]) : smallText(resolve(folder, path));
      return [posix.resolve(place, target), text ?? ''];
    }),
  );
}

function textFields(value: unknown): Readonly<Record<string, string>> {
  const entries = Object.entries(isObject(value) ? value : {});
  return Object.fromEntries(entries.flatMap(([key, text]) => (typeof text === 'string' ? [[key, text]] : [])));
}
