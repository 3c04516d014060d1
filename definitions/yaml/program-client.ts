import type { ClusterNode } from '#interfaces';
import { accessOf, bundledWorkload, type Intent } from '#workloads';
import type { Settings, SystemDefinition } from '../definition.ts';
import { secretsAmong } from '../nodes/secrets.ts';
import { ownWorkloadName } from '../workload-definition.ts';
import { answersInTime } from './answers-in-time.ts';
import { portCheck } from './awaited-ports.ts';
import { clientCommand } from './client-command.ts';
import { followerAnswer } from './follower-answer.ts';
import type { YamlSource } from './node-fields.ts';
import { EndedError, NonsenseError, ProgramSession } from './program-session.ts';
import { tryLog } from './try-log.ts';
import { tryRegister } from './try-register.ts';

type ClientPart = Pick<SystemDefinition, 'ready' | 'prepare' | 'workloads'>;

/** Makes the function that starts the client program for a workload (default: its first one). */
export type ProgramOpener = (workload?: string) => (at: ClusterNode, s: Settings) => ProgramSession;

/** The key `client`. Null: the definition has none. @throws UsageError */
export function programOpener(source: YamlSource): ProgramOpener | null {
  const { keys, file, folder } = source;
  if (keys.client === undefined) return null;
  const commandOf = clientCommand(source, file.at('client'), keys.client, 'workload');
  const addresses = ['address', 'nodes', 'proposers', ...Object.keys(keys.roles ?? {})];
  if (!new RegExp(`\\{(${addresses.join('|')})[:}]`).test(keys.client)) {
    throw file
      .at('client')
      .error(
        'the program needs the address of its node; add {address}, for example "client: ./client {address} {port}".',
      );
  }
  const secretsOf = secretsAmong(keys.secrets ?? []);
  const hasNumberKeys = keys.keys === 'numbers';
  const first = keys.workloads?.[0] ?? (keys.operations === undefined ? 'register' : ownWorkloadName);
  return (workload = first) =>
    (at, s) =>
      new ProgramSession({
        command: commandOf(at, s, workload),
        folder,
        onRequest: at.onRequest,
        secrets: secretsOf(s),
        workload,
        followerText: followerAnswer(keys)?.text,
        hasNumberKeys: hasNumberKeys && workload !== ownWorkloadName,
      });
}

/** The clients of the bundled workloads that a client program implements. */
export function programClient(source: YamlSource, program: ProgramOpener): ClientPart {
  const { keys, file } = source;
  const listens = portCheck(source);
  const { workloads: names = ['register'], without = [] } = keys;
  const client = file.at('client');
  const open = (workload: string, at: ClusterNode, s: Settings): ProgramSession => program(workload)(at, s);
  let hasWorked = false;
  return {
    ready: async (at, s) => {
      await listens(at); // much cheaper than polling with the program until the node listens
      const read = names.flatMap(harmlessReads)[0];
      if (read === undefined) return 'listening';
      try {
        await answersInTime(open(read.workload, at, s), (session) => session.perform(read.f, read.value, read.key));
        hasWorked = true;
      } catch (error) {
        // The node listens, so the program may be broken. "prepare" detects that and reports it with its line.
        const isOfProgram = error instanceof EndedError || error instanceof NonsenseError;
        if (hasWorked || !isOfProgram) throw error;
      }
      return true;
    },
    prepare: async (at, s) => {
      const ofLog = names.includes('log')
        ? await tryLog(
            pastFollowers(at, (node) => open('log', node, s)),
            !without.includes('commit'),
          )
        : null;
      if (ofLog !== null) throw client.error(`${ofLog.what}. Correct the client program.`);
      if (!names.includes('register')) return;
      const failed = await tryRegister({
        open: pastFollowers(at, (node) => open('register', node, s)),
        hasCas: !without.includes('cas'),
      });
      if (failed !== null) throw client.error(`${failed.what}.${failed.isWrong ? ' Correct the client program.' : ''}`);
    },
    workloads: Object.fromEntries(names.map((name) => [name, (at, s) => open(name, at, s)])),
  };
}

/** Opens clients at `first`. After one was refused by a follower, the next one goes to the next node of that role. */
function pastFollowers(first: ClusterNode, open: (at: ClusterNode) => ProgramSession): () => ProgramSession {
  const nodes = [
    first,
    ...(first.cluster ?? []).filter(({ name, role }) => name !== first.name && role === first.role),
  ];
  let turn = 0;
  let last: ProgramSession | undefined;
  return () => {
    if (last?.hasMetFollower === true) turn += 1;
    last = open({ ...first, ...nodes[turn % nodes.length] });
    return last;
  };
}

/** The final reads of a workload that change nothing. */
function harmlessReads(workload: string): readonly (Intent & Readonly<{ workload: string }>)[] {
  const { finalReads, operations = {} } = bundledWorkload(workload) ?? {};
  const reads = finalReads?.(['ready']) ?? [];
  return reads
    .filter(({ f, value }) => !accessOf({ rules: operations[f], value }).writes)
    .map((read) => ({ ...read, workload }));
}
