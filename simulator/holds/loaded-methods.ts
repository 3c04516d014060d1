import { hash } from 'node:crypto';
import { basename } from 'node:path';
import type { BreakpointOwner } from '../code/breakpoints.ts';
import type { Jvm } from '../jvm/jvm.ts';
import type { WovenMethod } from '../jvm/weave-class.ts';
import type { LoadedCode, Site } from './loaded-code.ts';
import { kindOf, type SiteChoice, siteName } from './site-choice.ts';

const builds = new WeakMap<WovenMethod, string>();

/** The sites of a JVM are the probes of its lines. */
export function loadedMethods(jvm: Jvm, methods: readonly WovenMethod[], choice: SiteChoice): LoadedCode {
  return {
    isGo: false,
    trap: (purpose, onSite) => {
      const owner: BreakpointOwner = {
        isSilent: purpose === 'watch',
        isInherited: false,
        atBreakpoint: (thread, id) => {
          const method = jvm.at(id);
          if (method !== null) onSite(thread, siteOf(method, id - method.address), id);
        },
      };
      const ids = methods.flatMap((method) => {
        const isChosen = choice.inFunction(method.name, buildOf(method));
        return method
          .traits()
          .flatMap((traits, at) =>
            purpose === 'watch' || ((traits & choice.traits) !== 0 && isChosen(at)) ? method.address + at : [],
          );
      });
      jvm.probes?.set(owner, ids);
      return {
        setAgain: (id) => jvm.probes?.set(owner, [id]),
        // The thread has already read the slot of its probe.
        remove: () => undefined,
        clear: () => jvm.probes?.clear(owner),
      };
    },
  };
}

function siteOf(method: WovenMethod, number: number): Site {
  const { name, probes } = method;
  const traits = method.traits()[number] ?? 0;
  const source = probes[number];
  return {
    name: siteName(name, buildOf(method), number),
    traits,
    isLine: true,
    group: `${kindOf(traits)}`,
    frames: () => [{ name, ...(source && { file: basename(source.file), line: source.line }) }],
  };
}

function buildOf(method: WovenMethod): string {
  const build = builds.get(method) ?? hash('sha256', JSON.stringify([method.size, method.probes])).slice(0, 8);
  builds.set(method, build);
  return build;
}
