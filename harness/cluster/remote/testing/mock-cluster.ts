import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { Kubectl } from '../kubectl.ts';

type Created = Readonly<{ kind: string; metadata: Readonly<{ name: string }> }>;

export type MockCluster = Readonly<{
  folder: string;
  kubectl: Kubectl;
  /** The objects that exist. */
  created(): readonly Created[];
  /** Sets the output of `kubectl exec`. */
  podPrints(output: string | Buffer): void;
}>;

/** Pods run at once. `exec` prints a file, and reads its input to the end. It forbids objects of the kind in `$FORBIDDEN`. */
const script = String.raw`#!/bin/sh
cd "$(dirname "$0")"
case "$3" in
  create) list=$(cat)
    case "$list" in *"\"kind\":\"$FORBIDDEN\""*) echo 'User "u" cannot create resource "networkpolicies"' >&2; exit 1; esac
    case "$*" in *--dry-run*) ;; *) printf '%s\n' "$list" >>created; esac
    printf '%s\n' "$list" | sed 's/"metadata":{/&"uid":"u1",/' ;;
  get) printf '{"items":[%s]}' "$(grep -o '"kind":"Pod","metadata":{"name":"[^"]*"' created |
    sed 's/.*/{&},"spec":{},"status":{"podIP":"192.0.2.1","containerStatuses":[{"state":{"running":{}}}]}}/' | paste -s -d ,)" ;;
  delete) : >created ;;
  exec) cat output; cat >/dev/null ;;
  *) echo mock ;;
esac`;

/** Puts a `kubectl` without a cluster on the PATH, until the test ends. */
export async function mockCluster(forbiddenKind: string = 'none'): Promise<MockCluster> {
  const folder = realpathSync(testFolder('ballotproof-kubectl-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
  });
  writeFileSync(join(folder, 'kubectl'), script, { mode: 0o755 });
  writeFileSync(join(folder, 'created'), '');
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  vi.stubEnv('FORBIDDEN', forbiddenKind);
  return {
    folder,
    kubectl: await Kubectl.open({ namespace: 'tests' }),
    created: () =>
      readFileSync(join(folder, 'created'), 'utf8')
        .split('\n')
        .flatMap((line) => (line === '' ? [] : (JSON.parse(line) as Readonly<{ items: Created[] }>).items)),
    podPrints: (output) => writeFileSync(join(folder, 'output'), output),
  };
}
