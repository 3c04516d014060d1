import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

// Requests to GitHub's API, through the runner's proxy if it has one.

const { env } = process;
const [tries, pauseMs, answerLimitMs] = [3, 500, 30_000];
const installLimitMs = 600_000;
/** Longer than all requests of a step take while GitHub answers. */
const restartLimitMs = 900_000;

/** An answer of GitHub that another try would not change. */
export class Refused extends Error {
  constructor(status) {
    super(`GitHub answered with status ${status}`);
    this.status = status;
  }
}

/**
 * The body of `path` below the actions of this repository. `fetch` follows the redirect to the storage of an artifact, and does not send
 * the token there.
 * @throws Refused with 403 if the token may not read it, and with 404 if it does not exist
 */
export async function getFromGitHub(path) {
  const url = `${env.GITHUB_API_URL}/repos/${env.GITHUB_REPOSITORY}/actions/${path}`;
  const headers = { authorization: `Bearer ${env.BALLOTPROOF_TOKEN}`, accept: 'application/vnd.github+json' };
  for (let count = 1; ; count++) {
    try {
      const answer = await fetch(url, { headers, signal: AbortSignal.timeout(answerLimitMs) });
      const body = Buffer.from(await answer.arrayBuffer());
      if (answer.ok) return body;
      // A limit on the rate of requests has the status 403 too.
      if ([403, 404].includes(answer.status) && !answer.redirected && !/rate limit/i.test(body.toString()))
        throw new Refused(answer.status);
      throw new Error(`GitHub answered with status ${answer.status}`);
    } catch (error) {
      if (error instanceof Refused) throw error;
      if (count === tries) throw firstCause(error);
      await sleep(count * pauseMs);
    }
  }
}

/** The error of `fetch` itself says only "fetch failed". */
function firstCause(error) {
  return error.cause?.message ? firstCause(error.cause) : error;
}

/**
 * Runs this script again if the runner has a proxy that this process ignores, and returns whether it did. `fetch` uses a proxy only from
 * Node 24 on, and only if Node is told so at its start. So an older Node installs the checkout first, which brings its own.
 */
export function restartedForProxy() {
  const proxies = { https_proxy: proxyIn('https_proxy'), http_proxy: proxyIn('http_proxy') };
  const isProxied = proxies.https_proxy !== '' || (proxies.http_proxy !== '' && env.GITHUB_API_URL.startsWith('http:'));
  if (!isProxied || env.BALLOTPROOF_USES_PROXY) return false;
  const node = Number.parseInt(process.versions.node, 10) >= 24 ? process.execPath : installedNode();
  const variables = { ...proxies, no_proxy: setting('no_proxy'), NODE_USE_ENV_PROXY: '1', BALLOTPROOF_USES_PROXY: '1' };
  const options = { env: { ...env, ...variables }, stdio: 'inherit', timeout: restartLimitMs };
  if (spawnSync(node, ['--no-warnings', ...process.argv.slice(1)], options).status !== 0)
    throw new Error('the requests through the proxy did not finish');
  return true;
}

/** The runner accepts an address without a scheme, and Node does not. The message leaves out the address, which may have a password. */
function proxyIn(name) {
  const address = setting(name);
  const url = address === '' || address.includes('://') ? address : `http://${address}`;
  if (url !== '' && !URL.canParse(url)) throw new Error(`${name} is not an address like http://proxy.example:3128`);
  return url;
}

function setting(name) {
  return (env[name] || env[name.toUpperCase()] || '').trim();
}

/** The scripts of packages do not get the token. */
function installedNode() {
  const installer = fileURLToPath(new URL('../dev/scripts/install-and-run.mjs', import.meta.url));
  const options = { env: { ...env, BALLOTPROOF_TOKEN: undefined }, stdio: 'inherit', timeout: installLimitMs };
  if (spawnSync(process.execPath, [installer, 'true'], options).status !== 0)
    throw new Error('the packages of the action could not be installed');
  return fileURLToPath(new URL(`../node_modules/node-${process.platform}-${process.arch}/bin/node`, import.meta.url));
}
