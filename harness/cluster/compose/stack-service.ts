import { resolve } from 'node:path';
import { fileTextOrNull } from '#foundation';
import { restartRule, serviceSettings } from '../simulated/compose-settings.ts';
import { buildOf } from './built-images.ts';
import { type ComposeFile, type ComposeService, instancesOf } from './compose-file.ts';
import { mountOf } from './mounts.ts';
import { listedPorts } from './ports.ts';
import { imageOrigin } from './project-nodes.ts';

/** A service of a Compose file, as far as the file and its Dockerfile tell. No image is looked at, because it may not exist yet. */
export type StackService = Readonly<{
  name: string;
  given: ComposeService;
  /** A text that is the same for the services with the same image. */
  origin: string;
  /** The name of its image, or of the one that its Dockerfile begins with, without registry, owner and tag. */
  image: string;
  isBuilt: boolean;
  /** Its entry point and its command. Empty: those of the image. */
  words: readonly string[];
  variables: Readonly<Record<string, string>>;
  /** Ports inside the container. `ports` begins with the published ones. */
  published: readonly number[];
  ports: readonly number[];
  /** The command of its health check; empty: it has none. */
  health: string;
  startSeconds: number;
  restart: ReturnType<typeof restartRule>;
  count: number;
  /** The files and folders of this machine that it mounts, and its build context. */
  paths: readonly string[];
}>;

export function stackService(name: string, file: ComposeFile): StackService {
  const given = file.services[name] ?? {};
  const { entrypoint, command, variables, ports, health } = serviceSettings(given);
  const build = buildOf(given, file);
  const { context = '.', dockerfile = 'Dockerfile', target } = typeof build === 'object' ? build : { context: build };
  const stage = build === undefined ? '' : stageOf(fileTextOrNull(resolve(context, dockerfile)) ?? '', target);
  const values = (instruction: string): readonly string[] =>
    Array.from(stage.matchAll(new RegExp(`^\\s*${instruction}\\s+(.*)`, 'gim')), ([, value = '']) => value);
  const exposed = values('EXPOSE').flatMap((line) => line.match(/(?<!\S)\d+(?=\/tcp|\s|$)/g)?.map(Number) ?? []);
  const ofImage = values('ENV').flatMap((line) => Array.from(line.matchAll(/(\w+)[= ]"?([^\s"]*)/g)));
  const base = build === undefined ? given.image : values('FROM')[0]?.replace(/^(--\S+\s+)*(\S*).*/, '$2');
  const [kind = 'NONE', ...test] = health.test ?? ['CMD', ...values('HEALTHCHECK').slice(-1)];
  const mounted = (given.volumes ?? []).map(mountOf).filter(({ type }) => type === 'bind');
  return {
    name,
    given,
    origin: imageOrigin(given, file),
    image: (base ?? '').replace(/@.*/, '').replace(/.*\//, '').replace(/:.*/, ''),
    isBuilt: build !== undefined,
    words: [...entrypoint, ...command],
    variables: { ...Object.fromEntries(ofImage.map(([, key, value]) => [key, value])), ...variables },
    published: listedPorts({ ports: given.ports ?? [] }),
    ports: [...new Set([...ports, ...exposed])],
    health: kind === 'NONE' ? '' : test.join(' '),
    startSeconds: Math.ceil((health.startMs ?? 0) / 1000),
    restart: restartRule(given),
    count: instancesOf(given),
    paths: [...mounted.flatMap(({ source }) => source ?? []), ...(build === undefined ? [] : [context])],
  };
}

/** The instructions of the stage that is built, after those of the stages that it is built on. Each is on one line. */
function stageOf(dockerfile: string, target: string | undefined): string {
  const stages = dockerfile
    .replaceAll(/\\\r?\n/g, ' ')
    .split(/^(?=\s*FROM\s)/im)
    .map((text) => {
      const [, from, name] = /^\s*FROM\s+(?:--\S+\s+)*(\S+)(?:[ \t]+AS[ \t]+(\S+))?/i.exec(text) ?? [];
      return { text, from, name };
    });
  const textOf = (at: number): string => {
    const { text = '', from } = stages[at] ?? {};
    const base = stages.findIndex(({ name }, other) => other < at && name !== undefined && name === from);
    return base < 0 ? text : `${textOf(base)}\n${text}`;
  };
  return textOf(stages.findLastIndex(({ name }) => target === undefined || name === target));
}
