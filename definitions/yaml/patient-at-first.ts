import type { ClusterNode } from '#interfaces';
import { within } from '../clients/session-endpoint.ts';
import type { Session } from '../definition.ts';
import { answeredInTime, answersInTime } from './answers-in-time.ts';

type Asker<Answer> = <Opened extends Session>(
  at: Pick<ClusterNode, 'name' | 'removed'>,
  open: () => Opened,
  ask: (session: Opened) => Promise<Answer>,
) => Promise<Answer>;

const firstAnswerMsMax = 30_000;

/**
 * Like `answersInTime`, but a slow request stays open until a node has been ready once, and later probes wait for the same one. Many
 * applications create their tables in their first request, and a second one at that time breaks them for good.
 */
export function patientAtFirst<Answer extends Readonly<{ verdict?: boolean }>>(): Asker<Answer> {
  let cluster: AbortSignal | undefined;
  let requests = new Map<string, Promise<Answer> | 'was ready'>();
  return ({ name, removed }, open, ask) => {
    if (removed !== cluster) [cluster, requests] = [removed, new Map()];
    const own = requests;
    const earlier = own.get(name);
    if (earlier === 'was ready') return answersInTime(open(), ask);
    if (earlier !== undefined) return answeredInTime(earlier);
    const session = open();
    const close = (): void => void session.close?.();
    removed?.addEventListener('abort', close);
    const request = within(ask(session), firstAnswerMsMax)
      .finally(() => {
        own.delete(name);
        removed?.removeEventListener('abort', close);
        close();
      })
      .then((answer) => {
        if (answer.verdict !== false) own.set(name, 'was ready');
        return answer;
      });
    own.set(name, request);
    return answeredInTime(request);
  };
}
