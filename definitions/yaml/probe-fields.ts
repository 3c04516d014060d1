import { type ExactCount, exactCount } from '#checker';
import type { ClusterNode } from '#interfaces';
import type { Settings, StateHash, SystemDefinition } from '../definition.ts';
import { excerpt, secretsAmong } from '../nodes/secrets.ts';
import type { YamlProbe } from '../schema/key-types.ts';
import { type AnswerPart, type HttpAnswer, literalIn, textIn, valueIn, wholeBody } from './answer-part.ts';
import { portCheck } from './awaited-ports.ts';
import type { YamlSource } from './node-fields.ts';
import { type Clients, type Probe, probeOf } from './probe.ts';
import { isRequestLine } from './request-line.ts';
import { filled } from './template.ts';
import { partAt } from './workload-fields.ts';

type Probes = Required<Pick<SystemDefinition, 'ready' | 'leader' | 'digest' | 'localRead'>>;

/** Shells, Python and SQL spell these in different ways. */
const [yes, no] = [/^(true|t|yes|1)$/i, /^(false|f|no|0)$/i];

/** Makes functions from the keys that ask one node about itself. @throws UsageError */
export function probeFields(source: YamlSource, clients: Clients): Partial<Probes> {
  const { ready, leader, term, digest, localRead } = source.keys;
  if (term !== undefined && leader === undefined)
    throw source.file.at('term').error('"term" is a part of the response to "leader"; add it, or remove this key.');
  const read = localRead === undefined ? null : probeOf('localRead', localRead, source, clients);
  return {
    ...(ready !== undefined && { ready: readyOf(probeOf('ready', ready, source, clients), source) }),
    ...(leader !== undefined && { leader: leaderOf(leader, source, clients) }),
    ...(digest !== undefined && { digest: digestOf(digest, source, clients) }),
    ...(read !== null && {
      localRead: async (at, s, key) => valueIn(await read.ask(at, s, key), read.part ?? wholeBody),
    }),
  };
}

function readyOf(probe: Probe, source: YamlSource): Probes['ready'] {
  const listens = portCheck(source);
  return async (at, s) => {
    // This is much cheaper than starting the program until the node listens.
    if (probe.kind === 'ask') await listens(at);
    const answer = await probe.ask(at, s);
    const said = textIn(answer, probe.part ?? wholeBody);
    const isPlainYes = probe.part === null ? !/^(false|f|no)$/i.test(said) : yes.test(said);
    if (!(answer.verdict ?? isExpected(said, probe, at, s) ?? isPlainYes))
      throw new Error(`"ready" was answered with ${quoted(answer, source, s)}`);
    // A command need not talk to the program of the node, so it may succeed during a pause.
    return probe.kind === 'request' ? true : 'listening';
  };
}

function leaderOf(given: YamlProbe, source: YamlSource, clients: Clients): Probes['leader'] {
  const probe = probeOf('leader', given, source, clients);
  const { term } = source.keys;
  const termPart = typeof term === 'string' && !isRequestLine(term) ? partAt(source.file.at('term'), term) : null;
  const leads: Probes['leader'] = async (at, s) => {
    const answer = await probe.ask(at, s);
    const said = textIn(answer, probe.part ?? wholeBody);
    const isLeader = answer.verdict ?? isExpected(said, probe, at, s) ?? saysLeader(answer, probe, at);
    if (isLeader === null)
      throw new Error(`the response ${quoted(answer, source, s)} is neither true nor false; name a "part" of it`);
    return isLeader && termPart !== null ? { term: termIn(answer, termPart) } : isLeader;
  };
  const ofTerm = term === undefined || termPart !== null ? null : probeOf('term', term, source, clients);
  if (ofTerm !== null) return oneAtATime(withTerm(leads, ofTerm));
  return probe.kind === 'request' ? leads : oneAtATime(leads);
}

/** Null: the answer has no known meaning. */
function saysLeader(answer: HttpAnswer, { kind, part }: Probe, at: ClusterNode): boolean | null {
  const value = valueIn(answer, part ?? wholeBody);
  if (value === true || value === at.name) return true;
  if (kind === 'request') return false;
  if (value === null) return part === null && answer.body.trim() === '';
  const said = textIn(answer, part ?? wholeBody);
  return yes.test(said) || (no.test(said) || at.all.includes(said) ? false : null);
}

/** An election may come between two questions. So a node leads a term only if it had that term before and after it said so. */
function withTerm(leads: Probes['leader'], { ask, part }: Probe): Probes['leader'] {
  return async (at, s) => {
    if (!(await leads(at, s))) return false;
    const term = termIn(await ask(at, s), part ?? wholeBody);
    if (!(await leads(at, s))) return false;
    if (Object.is(term, termIn(await ask(at, s), part ?? wholeBody))) return { term };
    throw new Error('the term changed between two questions');
  };
}

/** Questions that overlap share one answer. Otherwise each question to a paused node would start another program. */
function oneAtATime(leads: Probes['leader']): Probes['leader'] {
  const open = new Map<string, ReturnType<Probes['leader']>>();
  return (at, s) => {
    const node = `${at.name} ${at.address}:${at.port}`;
    const answer = open.get(node) ?? leads(at, s).finally(() => open.delete(node));
    open.set(node, answer);
    return answer;
  };
}

function digestOf(
  { request, applied, hash, ...rest }: NonNullable<YamlSource['keys']['digest']>,
  source: YamlSource,
  clients: Clients,
): Probes['digest'] {
  const { ask } = probeOf(
    'digest',
    { ...rest, ...(typeof request === 'string' ? { request } : request) },
    source,
    clients,
  );
  const place = source.file.at('digest');
  const parts = { applied: partAt(place.at('applied'), applied), hash: partAt(place.at('hash'), hash) };
  return async (at, s) => {
    const answer = await ask(at, s);
    return { applied: literalIn(answer, parts.applied), hash: literalIn(answer, parts.hash) } as StateHash;
  };
}

/** Null: the probe has no `==`. */
function isExpected(said: string, { expected }: Probe, { name, index }: ClusterNode, s: Settings): boolean | null {
  if (expected === null) return null;
  return said === filled(expected, { index: String(index), number: String(index + 1), ...s, node: name });
}

function termIn(answer: HttpAnswer, part: AnswerPart): ExactCount {
  return exactCount(literalIn(answer, part)) ?? Number.NaN;
}

function quoted({ body }: HttpAnswer, { keys }: YamlSource, s: Settings): string {
  return `"${excerpt(body, secretsAmong(keys.secrets ?? [])(s))}"`;
}
