import type Docker from 'dockerode';
import { errorMessage } from '#foundation';

/** The engine has refused a request, or has not answered it. It is no `OperatingError`, so that no caller blames the tested system for it. */
export class EngineError extends Error {
  override readonly name = 'EngineError';
  readonly code = 'ENGINE_FAILED';
  /** The HTTP status of a refusal. */
  readonly statusCode: number | undefined;

  constructor(message: string, statusCode?: number) {
    super(message);
    this.statusCode = statusCode;
  }
}

type Request = Readonly<{ method: string; path: string }>;

/** The same client, whose failed requests end with an `EngineError`. */
export function withPlainErrors(docker: Docker): Docker {
  const dial = docker.modem.dial.bind(docker.modem);
  docker.modem.dial = (options, done) => {
    const purpose = purposeOf(options as Request); // `dial` changes the path
    dial(options, (error, result) => done?.(error === null ? null : inPlainWords(error, purpose), result));
  };
  return docker;
}

/** The reason in an error of the client library. */
export function engineWords(error: unknown): string {
  return errorMessage(error)
    .replace(/^\(HTTP code \d+\) .*? - /, '')
    .replace(/[.\s]+$/, '');
}

export const engineRemedy = '"ballotproof doctor" shows what works with this engine.';

function inPlainWords(error: Error & Readonly<{ statusCode?: number }>, purpose: string): Error {
  if (error.name === 'AbortError') return error;
  const outcome = error.statusCode === undefined ? 'has not answered' : 'has refused';
  return new EngineError(
    `the container engine ${outcome} ${purpose} (${engineWords(error)}). ${engineRemedy}`,
    error.statusCode,
  );
}

const subjects: Readonly<Record<string, string>> = {
  containers: 'a container',
  networks: 'a network',
  volumes: 'a volume',
  images: 'an image',
  exec: 'a command in a container',
  build: 'a build',
  events: 'its events',
};

const verbs: Readonly<Record<string, string>> = {
  ...Object.fromEntries(['create', 'start', 'stop', 'restart', 'kill', 'pause', 'unpause'].map((verb) => [verb, verb])),
  exec: 'run a command in',
  logs: 'read the output of',
  wait: 'wait for',
  attach: 'attach to',
};

/** Such as `a request to create a network`. */
function purposeOf({ method, path }: Request): string {
  const [kind = '', ...rest] = path.replace(/^\/|\?.*$/g, '').split('/');
  const subject = subjects[kind];
  if (subject === undefined) return 'a request';
  const verb = method === 'DELETE' ? 'remove' : verbs[rest.at(-1) ?? ''];
  return verb === undefined ? `a request about ${subject}` : `a request to ${verb} ${subject}`;
}
