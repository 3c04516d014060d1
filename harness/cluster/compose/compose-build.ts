import { isAbsolute, resolve } from 'node:path';
import { failAtImage, isObject, type Secrets } from '#foundation';
import { type BuildSources, dockerfileAt, withBases } from '../docker/builds/build-sources.ts';
import { type Isolation, isolatedBuild, withoutStepKeys } from '../docker/builds/isolated-build.ts';
import type { Engine } from '../docker/engine.ts';
import { basesKey, ownImage } from './built-images.ts';
import { ComposeFailure, complainAbout, runCompose } from './compose-command.ts';
import type { ComposeService } from './compose-file.ts';
import { composeText } from './compose-text.ts';
import type { UserProject } from './read-project.ts';

type Build = NonNullable<ComposeService['build']>;

/** `variables` direct Compose to the engine of `docker`. `platform`: that of the service. `store`: where runs are stored. */
export type ComposeBuild = Pick<Engine, 'docker' | 'variables'> &
  Readonly<{ secrets: Secrets; store: string; platform?: unknown; signal: AbortSignal; onStart?(pid: number): void }>;

const timeoutMs = 1_800_000;

/** What Compose or `docker` says if it cannot use BuildKit at all. */
const noBuildKit = /buildx component is missing|requires buildx|buildx.* is required|buildkit not supported/i;
/** What they say if they cannot give one build the result of another. */
const noBases = /additional.contexts|service:base-\d/i;

/**
 * Builds the image `ownImage(build)`, and starts nothing. Compose puts the names of the project and the service into an image, so those are
 * always the same. @throws UsageError
 */
export async function buildImage(build: Build, project: UserProject, request: ComposeBuild): Promise<void> {
  const { compose, file, folder, path } = project;
  const { docker, variables, secrets, store, platform, signal, onStart } = request;
  const sources = composeSources(build);
  await isolatedBuild(docker, { sources, store }, async (isolation) => {
    const services = servicesFor(sources, isolation, { image: ownImage(build), platform });
    const perform = (environment: Readonly<Record<string, string>>): Promise<string> =>
      runCompose(compose, {
        args: ['--project-name', 'ballotproof', '-f', '-', 'build', 'image'],
        environment: { ...variables, ...isolation.variables, ...environment },
        // The file may contain secrets, so it is never written.
        input: composeText({ secrets: file['secrets'], services }),
        ...(onStart !== undefined && { onStart }),
        timeoutMs,
        folder,
        secrets,
        signal,
      });
    await withAnyBuilder(perform)
      .catch((error: unknown) => {
        if (!(error instanceof ComposeFailure)) throw error;
        const [base] = Object.entries(sources.contexts).find(([, place]) => typeof place !== 'string') ?? [];
        throw new ComposeFailure(
          base !== undefined && noBases.test(error.message)
            ? `a build needs ${base}, which another service builds. That takes BuildKit and a current Compose; install them, or make it a stage of the same Dockerfile.`
            : withoutStepKeys(error.message),
        );
      })
      .catch(complainAbout(path))
      .catch(failAtImage);
  });
}

/** What the `build` of a service is given. Keys that name or publish the result are left out, because it is only for runs. */
export function composeSources(build: Build): BuildSources {
  const {
    context = '.',
    dockerfile = 'Dockerfile',
    dockerfile_inline: inline,
    args,
    additional_contexts: named,
    [basesKey]: bases,
    ...others
  }: Exclude<Build, string> = typeof build === 'string' ? { context: build } : build;
  const { tags: _tags, cache_to: _cache, provenance: _provenance, sbom: _sbom, ...options } = others;
  const path = isAbsolute(context) ? resolve(context, dockerfile) : dockerfile;
  const contexts = Object.entries(isObject(named) ? named : {}).map(([name, place]) => {
    const base = isObject(bases) ? bases[name] : undefined;
    return [name, base === undefined ? String(place) : composeSources(base as Build)] as const;
  });
  return {
    context,
    dockerfile: typeof inline === 'string' ? { path: null, text: inline } : dockerfileAt(path),
    args: isObject(args) ? args : {},
    contexts: Object.fromEntries(contexts),
    options,
  };
}

/** The service `image`, and one for each build that it rests on. */
function servicesFor(
  sources: BuildSources,
  isolation: Isolation,
  { image, platform }: Readonly<{ image: string; platform: unknown }>,
): Readonly<Record<string, unknown>> {
  const all = withBases(sources);
  const nameOf = (one: BuildSources): string => (one === sources ? 'image' : `base-${all.indexOf(one)}`);
  const services = all.map((one) => {
    const { args, dockerfile: copy, skipsCache } = isolation.of(one);
    const dockerfile = copy ?? one.dockerfile.path;
    const contexts = Object.entries(one.contexts).map(
      ([name, place]) => [name, typeof place === 'string' ? place : `service:${nameOf(place)}`] as const,
    );
    const build = {
      ...one.options,
      context: one.context,
      ...(dockerfile === null ? { dockerfile_inline: one.dockerfile.text } : { dockerfile }),
      args: { ...one.args, ...args },
      ...(skipsCache && { no_cache: true }),
      ...(contexts.length > 0 && { additional_contexts: Object.fromEntries(contexts) }),
    };
    return [nameOf(one), { image: one === sources ? image : `${image}-${nameOf(one)}`, build, platform }] as const;
  });
  return Object.fromEntries(services);
}

/** Older versions of `docker` use BuildKit only on request, and newer ones refuse the request if they lack a fitting plugin. */
async function withAnyBuilder(
  perform: (environment: Readonly<Record<string, string>>) => Promise<string>,
): Promise<void> {
  if (process.env['DOCKER_BUILDKIT']) return void (await perform({}));
  try {
    await perform({ DOCKER_BUILDKIT: '1' });
  } catch (refusal) {
    if (!(refusal instanceof ComposeFailure && noBuildKit.test(refusal.message))) throw refusal;
    await perform({ DOCKER_BUILDKIT: '0' }).catch((error: unknown) => {
      if (!(error instanceof ComposeFailure)) throw error;
      throw new ComposeFailure(
        `${refusal.message.replace(/\.$/, '')}. The old builder has failed too: ${error.message}`,
      );
    });
  }
}
