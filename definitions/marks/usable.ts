import { UsageError } from '#foundation';
import { thisMachine } from '../nodes/node-directory.ts';
import { addressOf, type PastedRequest } from './curl-line.ts';
import { markings } from './markings.ts';

/** Returns the request if a run can use it. `names`: those of the services. @throws UsageError with the rest of a sentence */
export function usable(request: PastedRequest, kind: 'read' | 'write', names: readonly string[]): PastedRequest {
  const { host } = addressOf(request);
  const { method } = request;
  if (!thisMachine.test(host) && !names.includes(host))
    throw new UsageError(
      `${host} is another machine, and requests go only to the stack of a run. Write localhost and the published port, and add -H "Host: ${host}" if the application needs it.`,
    );
  if (
    kind === 'read'
      ? ['PUT', 'PATCH', 'DELETE', 'HEAD'].includes(method)
      : ['DELETE', 'HEAD', 'OPTIONS'].includes(method)
  )
    throw new UsageError(`${method} does not ${kind === 'read' ? 'return' : 'add'} data; paste a request that does.`);
  const isPlainGet = method === 'GET' && request.body === null && !/\?|\{mark\}/.test(request.target);
  if (kind === 'write' && (isPlainGet || markings(request).length === 0))
    throw new UsageError(
      'the request sends no text that could carry a mark; paste one that does, or write {mark} into it.',
    );
  return request;
}
