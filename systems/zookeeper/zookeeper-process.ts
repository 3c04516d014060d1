import { resolve } from 'node:path';
import { advertisedAddress, giveUp, listeningPort, requireProgram, type Settings, writeLines } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';
import { commonLines, keptFile, mainClass, reconfigLines, snapshotLines, syncLines } from './configuration.ts';
import { ensemble } from './ensemble.ts';
import { behindProxies, sharedAddress, sharedClientAddress } from './shared-address.ts';

const debianJars = '/usr/share/java';
/** A small JVM that starts quickly, and takes host names from a file instead of the network. */
const javaOptions = [
  '-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData',
  '-Djava.net.preferIPv4Stack=true -Djdk.net.hosts.file=hosts -Dzookeeper.jmx.log4j.disable=true',
].join(' ');

/** The shell command that runs a server as a local process. */
export function zookeeperProcess(at: LocalNode, settings: Settings): string {
  const { jars = '', version = '' } = settings;
  const server = (node: string): string =>
    node === at.name
      ? `${ownHost(at)}:${listeningPort(at, 'quorum')}:${listeningPort(at, 'election')}`
      : `${advertisedAddress(at, 'quorum', node)}:${advertisedAddress(at, 'election', node).split(':')[1]}`;
  const isShared = settings['reconfig'] === 'yes';
  const { id, lines } = ensemble(at, settings, isShared ? (node) => sharedAddress(at, node) : server);
  const [clientHost, clientPort] = isShared ? sharedClientAddress(at, at.name).split(':') : [at.address, at.port];
  const configuration = [
    ...commonLines,
    ...snapshotLines(settings),
    ...reconfigLines(settings),
    'dataDir=./zookeeper',
    `clientPortAddress=${clientHost}`,
    `clientPort=${clientPort}`,
    ...lines,
  ];
  const { check, classPath } = jars === '' ? fromDebian(version !== '') : fromFolder(resolve(jars));
  return [
    check,
    requireProgram('java', 'the Debian package default-jre-headless'),
    `cd ${scriptQuoted(at.data)} || exit`,
    '[ -d zookeeper ] || mkdir zookeeper',
    `echo ${id} >zookeeper/myid`,
    `echo ${at.address} localhost >hosts`,
    ...syncLines(settings, 'zookeeper'),
    writeLines(isShared ? 'first.cfg' : 'zoo.cfg', configuration),
    ...(isShared ? [keptFile('first.cfg', 'zoo.cfg'), ...behindProxies(at)] : []),
    `exec java ${javaOptions} -cp ${classPath} ${mainClass} ./zoo.cfg`,
  ].join('\n');
}

/**
 * In an election, a server tells the others where it listens, and they call back there. That would bypass a proxy, and so any partition.
 * Only if it listens on all addresses do they use the one in their own file.
 */
function ownHost(at: LocalNode): string {
  return advertisedAddress(at, 'election') === `${at.address}:${listeningPort(at, 'election')}`
    ? at.address
    : '0.0.0.0';
}

/** `check`: a shell line that ends the start if the jars are missing. `classPath`: one word of the shell. */
type Jars = Readonly<{ check: string; classPath: string }>;

/** Debian's jar names its libraries, but no logger. An unpacked version uses the installed libraries. */
function fromDebian(isUnpacked: boolean): Jars {
  const jar = `${debianJars}/zookeeper.jar`;
  const problem = `${jar} is missing; install the Debian package zookeeper, name a folder with --set jars=FOLDER`;
  const check = `[ -f ${jar} ] || ${giveUp(problem)}`;
  const logger = `${debianJars}/slf4j-simple.jar`;
  if (!isUnpacked) return { check, classPath: `${logger}:${jar}` };
  // The main jar names the installed one with the wire format, so the unpacked one has to come before it.
  const own = ['zookeeper-jute', 'zookeeper'].map((name) => `"$BALLOTPROOF_UNPACKED"${debianJars}/${name}.jar`);
  const hasOwn = own.map((path) => `[ -f ${path} ]`).join(' && ');
  const lost = giveUp('the unpacked version has no jars; remove its folder from the cache');
  return { check: `${hasOwn} || ${lost}\n${check}`, classPath: [logger, ...own].join(':') };
}

function fromFolder(folder: string): Jars {
  const problem = `${folder} has no zookeeper*.jar; correct --set jars`;
  return {
    check: `set -- ${scriptQuoted(folder)}/zookeeper*.jar; [ -f "$1" ] || ${giveUp(problem)}`,
    classPath: scriptQuoted(`${folder}/*`),
  };
}
