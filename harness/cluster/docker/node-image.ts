import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type Docker from 'dockerode';
import { fileAsRun, isCheckout, OperatingError, packageRoot, programRoot } from '#foundation';
import type { Installation } from '#interfaces';
import { type BuildComplaint, buildImage, type ContextFile, imageId } from './build-image.ts';
import { type Engine, unlessRefused } from './engine.ts';
import { fetchedPackage, nodePackage } from './linux-package.ts';
import { type NodeBinary, nodeRemedy, nodesForImage } from './node-for-image.ts';
import { type NodeUser, nodeUser } from './node-user.ts';

/** The paths of Node and the sources in the image. */
export const installedInImage: Installation = { node: '/usr/local/bin/node', sources: '/opt/ballotproof' };

/** The agent of a holder, in the image. */
export const holderAgent: string = `/opt/ballotproof/${fileAsRun('holder/agent.ts')}`;

/** The agent of a holder in a pod, in the image. */
export const podAgent: string = `/opt/ballotproof/${fileAsRun('holder/pod-agent.ts')}`;

/** The agent that patches clocks, in the image. */
export const clockAgentInImage: string = `/opt/ballotproof/${fileAsRun('clock-agent/main.ts')}`;

/** The base image that `npm run docker:setup` builds, and the public one that is pulled if it is missing. */
export const baseImages = { own: 'ballotproof-base:bookworm', public: 'debian:bookworm-slim' } as const;

const repository = 'ballotproof-node';
const imageLabel = 'ballotproof.image';
const dockerfile = new URL('harness/cluster/docker/image/Dockerfile', packageRoot);

/** The Dockerfile ends with this status if Node does not start. */
const nodeDoesNotStart = /code: 86\b/;

/**
 * The image for nodes and holders, built if the engine does not have it. Its tag is a hash of all its inputs. `announce` is
 * called when it has to be built, which takes a few seconds. `givenBase`: the id of a Debian image that replaces the usual base.
 * If no Node fits the engine, as on a Mac, it downloads one. @throws OperatingError IMAGE_NOT_BUILT, UsageError
 */
export async function ensureNodeImage(
  engine: Engine,
  announce: () => void = () => {},
  signal?: AbortSignal,
  givenBase?: string,
): Promise<string> {
  const { docker, architecture } = engine;
  let builds = await possibleBuilds(engine, givenBase);
  if (builds.length === 0) {
    await fetchedPackage(nodePackage(architecture), (line) => void process.stderr.write(`${line}\n`), signal);
    builds = await possibleBuilds(engine, givenBase);
  }
  for (const { tag } of builds) if ((await imageId(docker, tag)) !== null) return tag;
  let problem = `the image needs Node for linux ${architecture}`;
  announce();
  for (const build of builds) {
    const { tag, base, node } = build;
    const complaint = await buildNodeImage(docker, build, signal);
    if (complaint === null) {
      await removeOldImages(docker);
      return tag;
    }
    if (!nodeDoesNotStart.test(complaint.error)) {
      const remedy =
        base === baseImages.own || !isCheckout() ? '' : ' "npm run docker:setup" makes a base that needs no registry.';
      const cause = `${complaint.error} (${complaint.output.join(' | ')})`;
      throw new OperatingError(
        'IMAGE_NOT_BUILT',
        `the image of the nodes could not be built on ${base}: ${cause}.${remedy}`,
      );
    }
    problem = `Node ${node.version} (${node.binary}) does not start in ${base} (${complaint.output.join(' | ')})`;
  }
  throw new OperatingError('IMAGE_NOT_BUILT', `${problem}: ${nodeRemedy(architecture)}.`);
}

type ImageBuild = Readonly<{
  tag: string;
  base: string;
  node: NodeBinary;
  files: readonly ContextFile[];
  user: NodeUser;
}>;

/** One build for each Node that may work, best first. */
async function possibleBuilds(engine: Engine, givenBase?: string): Promise<readonly ImageBuild[]> {
  const { docker, architecture } = engine;
  const ownBase = await imageId(docker, baseImages.own);
  const base = givenBase ?? (ownBase === null ? baseImages.public : baseImages.own);
  const files = await contextFiles();
  const user = nodeUser(engine);
  const baseId = ownBase ?? (await imageId(docker, baseImages.public)) ?? 'not yet pulled';
  return (await nodesForImage(architecture)).map((node) => {
    const hash = createHash('sha256');
    const libraries = Object.keys(node.libraries);
    hash.update(JSON.stringify({ base, baseId, version: node.version, libraries, architecture, user }));
    for (const { name, content } of files) hash.update(`\n${name} ${content.length}\n`).update(content);
    return { tag: `${repository}:${hash.digest('hex').slice(0, 16)}`, base, node, files, user };
  });
}

async function buildNodeImage(
  docker: Docker,
  { tag, base, node, files, user }: ImageBuild,
  signal?: AbortSignal,
): Promise<BuildComplaint | null> {
  const libraries = Object.entries(node.libraries).map(([name, path]) => ({
    name: `lib/node-libraries/${name}`,
    path,
  }));
  const nodeFiles = await Promise.all(
    [{ name: 'bin/node', path: node.binary }, ...libraries].map(async ({ name, path }) => ({
      name: `node/${name}`,
      mode: 0o755,
      content: await readFile(path),
    })),
  );
  return buildImage(docker, [...files, ...nodeFiles], {
    t: tag,
    buildargs: { BASE: base, USER_ID: String(user.id), GROUP_ID: String(user.group) },
    labels: { [imageLabel]: 'node' },
    ...(base === baseImages.own && { networkmode: 'none' }), // this base needs no downloads
    ...(signal !== undefined && { abortSignal: signal }),
  });
}

/** Removes unused images of earlier sources. They must be a day old, because a run may be about to use a newer one. */
async function removeOldImages(docker: Docker): Promise<void> {
  const filters = { label: [`${imageLabel}=node`], dangling: ['false'], until: ['24h'] };
  await unlessRefused([409], () => docker.pruneImages({ filters }));
}

/** The Dockerfile, the agents and the node's sources. All are small, and all are hashed into the tag. */
async function contextFiles(): Promise<readonly ContextFile[]> {
  const isBundled = fileAsRun('main.ts') !== 'main.ts';
  const folders = {
    ...(isBundled ? {} : { foundation: 'foundation', quorums: 'quorums', 'simulator/tracer': 'simulator/tracer' }), // a bundle already includes them
    'cluster-node': 'cluster-node',
    'clock-agent': 'harness/cluster/injectors/clock/agent',
    holder: 'harness/cluster/docker/holder',
  };
  const sources = await Promise.all(
    Object.entries(folders).map(([name, folder]) =>
      filesIn(fileURLToPath(new URL(folder, programRoot)), name, isSource),
    ),
  );
  return [
    { name: 'Dockerfile', content: await readFile(dockerfile) },
    { name: 'ballotproof/package.json', content: Buffer.from(JSON.stringify(await packageOfNode())) },
    ...sources.flat(),
    ...(isBundled ? [] : await Promise.all(packagesOfSources.map(packageFiles))).flat(),
  ];
}

/** The npm packages that `foundation` and `quorums` import. None of them imports another one. */
const packagesOfSources = ['@exodus/bytes', 'dot-properties', 'fastest-levenshtein', 'lossless-json', 'shlex'];

function packageFiles(name: string): Promise<readonly ContextFile[]> {
  const folder = `node_modules/${name}`;
  return filesIn(fileURLToPath(new URL(folder, packageRoot)), folder, (path) => /\.(?:c?js|json)$/.test(path));
}

/** The part of package.json that resolves imports between the node's sources. */
async function packageOfNode(): Promise<object> {
  const { type, imports } = JSON.parse(await readFile(new URL('package.json', packageRoot), 'utf8')) as {
    type: string;
    imports: Record<string, string>;
  };
  return {
    type,
    imports: Object.fromEntries(
      ['#foundation', '#quorums', '#simulator/tracer/architecture', '#simulator/tracer/vdso'].map((name) => [
        name,
        imports[name],
      ]),
    ),
  };
}

async function filesIn(
  folder: string,
  name: string,
  isNeeded: (path: string) => boolean,
): Promise<readonly ContextFile[]> {
  const paths = (await readdir(folder, { recursive: true })).toSorted().filter(isNeeded);
  return Promise.all(
    paths.map(async (path) => ({
      name: `ballotproof/${name}/${path}`,
      content: await readFile(join(folder, path)),
    })),
  );
}

/** Folders that no node runs. */
const leftOut = /^(simulator|specification|system)\/|(^|\/)testing\//;

function isSource(path: string): boolean {
  return path.endsWith(fileAsRun('.ts')) && !path.endsWith('.test.ts') && !leftOut.test(path);
}
