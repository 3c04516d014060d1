import { advertisedAddress, giveUp, listeningPort, requireProgram, type Settings } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';

const program = 'dqlite-demo';
const proxyProblem = `${program} listens on the address that it advertises, so no proxy fits in; use --environment sim`;
const libraries = '"$BALLOTPROOF_UNPACKED"/usr/lib/x86_64-linux-gnu';
/** An unpacked version may need a newer C library than this machine has, so it runs with the loader and the libraries of its own release. */
const unpacked = `${libraries}/ld-linux-x86-64.so.2 --library-path ${libraries} "$BALLOTPROOF_UNPACKED"/usr/bin/${program}`;

/** The shell command that runs a node as a local process. The first node founds the cluster, and the others join it. */
export function dqliteProcess(at: LocalNode, { version = '' }: Settings): string {
  const address = advertisedAddress(at, 'db');
  const hasProxy = address !== `${at.address}:${listeningPort(at, 'db')}`;
  const options = [
    `--api ${at.address}:${at.port} --db ${address} --dir ${scriptQuoted(at.data)}`,
    ...(at.index === 0 ? [] : [`--join ${advertisedAddress(at, 'db', at.all[0])}`]),
  ].join(' ');
  return [
    ...(hasProxy ? [giveUp(proxyProblem)] : []),
    ...(version === '' ? [requireProgram(program, 'the Debian package go-dqlite')] : []),
    `exec ${version === '' ? program : unpacked} ${options}`,
  ].join('\n');
}
