import { warnOnce } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { SystemDefinition } from '../definition.ts';
import { parseAnswerPart } from './answer-part.ts';
import { answersInTime } from './answers-in-time.ts';
import type { HttpClient } from './http-client.ts';
import type { HttpRequests, HttpSession } from './http-session.ts';
import { missingAdvice } from './missing-answer.ts';
import type { YamlSource } from './node-fields.ts';
import type { RequestLine } from './request-line.ts';
import { tryCreate } from './try-create.ts';
import { tryLog } from './try-log.ts';
import { tryOldVersion } from './try-old-version.ts';
import { tryRegister } from './try-register.ts';
import { versionedCas, versionNames, writeField } from './versioned-write.ts';
import { leasesField, logField, partAt } from './workload-fields.ts';

type ClientPart = Pick<SystemDefinition, 'ready' | 'prepare' | 'lacksCreate' | 'without' | 'workloads'>;

/** The HTTP clients of the bundled workloads. @throws UsageError */
export function registerClient(source: YamlSource, { cluster, opener, parse }: HttpClient): ClientPart {
  const { keys, file } = source;
  const { leases, ...register } = readRegister(source, parse);
  const { log } = register;
  const hasCas = register.cas !== null || register.versioned !== null;
  const { grant = null, attach = null, renew = null, revoke = null } = leases?.lines ?? {};
  if (keys.deduplicates === true && [grant, attach, renew, revoke].some(lacksRequestId))
    throw file
      .at('deduplicates')
      .error('"deduplicates" needs {requestId} in each request of "leases" but "read", or in "headers".');
  const updates = [register.write, register.cas, log?.send ?? null];
  if (keys.deduplicates === true && updates.some(lacksRequestId)) {
    throw file
      .at('deduplicates')
      .error(
        `"deduplicates" needs {requestId} in ${log === null ? '"write" and "cas"' : '"write", "cas" and "send"'}, or in "headers"; without it a node cannot recognize a request that is sent again.`,
      );
  }
  // Polls may lag, so the revisions in their answers may go back.
  const [open, openLog] = [opener(register), opener({ ...register, revision: null })];
  const hasOwnCas = register.cas !== null;
  const statesCreate = hasOwnCas && register.versionedCas?.isStated !== false;
  const learnRefusal = async (newSession: () => HttpSession): Promise<void> => {
    cluster.refusesUnclearly = false;
    cluster.lacksCreate = false;
    if (!statesCreate) cluster.lacksCreate = !(await tryCreate(newSession(), { hasOwnCas }));
    const old = await tryOldVersion(newSession());
    cluster.refusesUnclearly = old.kind === 'unclear';
    if (old.kind !== 'misread') return;
    throw file
      .at('register', 'version')
      .error(
        `a write with an old version had no effect, but its response "${old.answer}" counts as a success. Name the part of the response that confirms a write, with "-> PART" or "-> PART == TEXT".`,
      );
  };
  return {
    ready: async (at, s) => {
      await answersInTime(open(at, s), (session) => session.ready());
      return true;
    },
    prepare: async (at, s) => {
      const sessions: HttpSession[] = [];
      const kept = (session: HttpSession): HttpSession => {
        sessions.push(session);
        return session;
      };
      cluster.usualTraits = null;
      const ofLog = log === null ? null : await tryLog(() => kept(openLog(at, s)), log.commits !== null);
      if (ofLog !== null) {
        const remedy = 'Correct the request, or the parts that name what it returns.';
        throw file
          .at('log', ofLog.f)
          .error(`${ofLog.what}. The last response was "${sessions.at(-1)?.lastAnswer}". ${remedy}`);
      }
      if (keys.register === undefined) return;
      const failed = await tryRegister({ open: () => kept(open(at, s)), hasCas });
      const last = sessions.at(-1);
      cluster.usualTraits = last?.readTraits ?? null;
      if (failed === null && register.revision !== null && !sessions.some(({ hasSeenRevision }) => hasSeenRevision)) {
        throw file
          .at('register', 'revision')
          .error(
            `no response had a whole number in this part. The last response was "${last?.lastAnswer}". Correct the part.`,
          );
      }
      if (failed === null) return register.version === null || !hasCas ? undefined : learnRefusal(() => open(at, s));
      const remedy = 'the request, or name the part of the response with "-> PART" or "-> PART == TEXT".';
      const mayBeMissing = failed.isFirst === true && last?.wasAnswered === true;
      const advice = mayBeMissing ? `${missingAdvice} Otherwise correct ${remedy}` : `Correct ${remedy}`;
      const ofNewKey =
        failed.f === 'write' && register.versioned !== null
          ? ' The key was new; for that, {version:0} sends 0, and {version} is left out.'
          : '';
      const place = file.at('register', failed.f === 'cas' && register.cas === null ? 'write' : failed.f);
      // Without an answer, the server is as likely to be wrong as the request.
      if (last?.wasAnswered !== true) throw place.error(`${failed.what}.`);
      const answer = failed.what.endsWith(last.lastAnswer) ? '' : ` The last response was "${last.lastAnswer}".`;
      throw place.error(`${failed.what}.${answer}${ofNewKey} ${advice}`);
    },
    lacksCreate: () => cluster.lacksCreate === true,
    without: [
      ...(hasCas ? [] : ['cas']),
      ...(mayOmitZero(register.read) ? ['zero'] : []),
      ...(log?.commits === null ? ['commit'] : []),
      ...(['renew', 'revoke'] as const).filter((f) => leases?.lines[f] === null),
    ],
    workloads: {
      ...(keys.register !== undefined && { register: open }),
      ...(log !== null && { log: openLog }),
      ...(leases !== null && { leases: opener({ ...register, revision: null, leases }) }),
    },
  };
}

function lacksRequestId(line: RequestLine | null): boolean {
  return line !== null && !JSON.stringify(line).includes('{requestId');
}

/** An answer without the field of the value means that the key is missing, and many encoders of JSON leave out a field that is 0. */
function mayOmitZero({ part }: RequestLine): boolean {
  return part !== null && 'path' in part && part.path.length > 0 && !part.isBase64;
}

function readRegister(source: YamlSource, request: HttpClient['parse']): Required<Omit<HttpRequests, 'operations'>> {
  const { keys, file } = source;
  const { register } = keys;
  const at = (key: string): YamlValue => file.at('register', key);
  const version = register?.version === undefined ? null : parseAnswerPart(register.version);
  if (register?.version !== undefined && version === null) {
    throw at('version').error(
      '"version" has to name a part of the response to a read, such as "0.ModifyIndex" or "header ETag".',
    );
  }
  const log = logField(source, request);
  const leases = leasesField(source, request);
  // Without registers, a poll or a read of leases shows that a node is ready.
  const read = register === undefined ? (log?.poll ?? leases?.lines.read) : request(register.read, at('read'), ['key']);
  if (read === undefined)
    throw file.error('"register" is missing: the requests of the clients, such as "read: GET /kv/{key}".');
  if (read.expected !== null) throw at('read').error('a read returns its part, so "==" has no effect here; remove it.');
  const { write, versioned } =
    register === undefined
      ? { write: { ...(log?.send ?? leases?.lines.attach ?? read), part: null }, versioned: null }
      : writeField(source, register.write, request);
  const ofCas = versionNames(source, register?.cas ?? '', at('cas'));
  const cas = register?.cas === undefined ? null : request(register.cas, at('cas'), ['key', 'from', 'to', ...ofCas]);
  if (version !== null && versioned === null && !JSON.stringify(cas).includes('{version')) {
    warnOnce(
      at('version').place,
      '"version" has no effect unless "write" or "cas" contains {version}; use it there, or remove it.',
    );
  }
  return {
    ready: null,
    read,
    write,
    versioned,
    log,
    leases,
    cas,
    versionedCas: cas && versionedCas(cas, ofCas),
    version,
    revision: register?.revision === undefined ? null : partAt(at('revision'), register.revision),
  };
}
