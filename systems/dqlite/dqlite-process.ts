import { advertisedAddress, giveUp, listeningPort, requireProgram, type Settings } from '#definitions';
import { scriptQuoted } from '#foundation';
import type { LocalNode } from '#interfaces';
import { unpackedProgram } from '../unpacked-program.ts';

const program = 'dqlite-demo';
const proxyProblem = `${program} listens on the address that it advertises, so no proxy fits in; use --environment sim`;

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
    `exec ${version === '' ? program : unpackedProgram(`/usr/bin/${program}`)} ${options}`,
  ].join('\n');
}
