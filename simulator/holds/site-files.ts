import { existsSync, openSync, readFileSync, rmSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { deserialize } from 'node:v8';
import type { Rng } from '#foundation';
import { isOfLibrary } from '../aim/own-functions.ts';
import { type BreakpointOwner } from '../code/breakpoints.ts';
import { lastAtMost } from '../code/last-at-most.ts';
import { places } from '../places.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { CodeFile, runtimeFiles } from '../stacks/code-file.ts';
import { ownFrames } from '../stacks/stack-reader.ts';
import type { LoadedCode, Site } from './loaded-code.ts';
import { kindOf, type SiteChoice, siteName, syncTraits } from './site-choice.ts';
import { type SiteList, type SitesQuestion, sitesFile } from './site-list.ts';

/** False: the run is abandoned. */
export type AskForSites = (question: SitesQuestion) => boolean;

/** `chosen`: the offsets of this run. */
type SiteFile = Readonly<{ list: SiteList; chosen: Uint32Array; siteAt(offset: number): Site }>;
type Mapping = Readonly<{ from: number; to: number; offset: number; isCode: boolean; path: string }>;

/** These compute, allocate or look up names for the caller. Some have data between their instructions, or check their own code. */
const utilities =
  /^lib(?:crypto?|ssl|gnutls|gcrypt|nettle|hogweed|gmp|sodium|p11|k5|krb5|gssapi|icu|z\.|zstd|lz4|lzma|bz2|snappy|brotli|pcre|xml2|unistring|nss|resolv|systemd|(?:je|tc|mi)malloc|voidstar)/;
/** Each site that runs costs a few stops. So a run takes only some functions of a large file, with about so many sites of each of the two sorts. */
const sitesMax = 25_000;
/** They have the id of the build. */
const headerBytes = 1024;

/** The sites of the programs and libraries of a run. */
export class SiteFiles {
  readonly problems: Set<string> = new Set();
  readonly #ask: AskForSites;
  readonly #choice: SiteChoice;
  readonly #rng: Rng;
  readonly #files = new Map<string, SiteFile | null>();

  constructor(ask: AskForSites, choice: SiteChoice, rng: Rng) {
    this.#ask = ask;
    this.#choice = choice;
    this.#rng = rng;
  }

  /** The files in the memory of a thread that `seen` lacks. They are added to it. */
  newlyLoaded(thread: Thread, seen: Set<string>): readonly LoadedCode[] {
    const maps = readFileSync(`/proc/${thread.tid}/maps`, 'utf8');
    const all = Array.from(maps.matchAll(/^(\w+)-(\w+) (...)p (\w+) \S+ \d+ +(\/.*)/gm), ([, ...fields]): Mapping => {
      const [from = 0, to = 0, , offset = 0] = fields.map((field) => Number.parseInt(field, 16));
      return { from, to, offset, isCode: fields[2] === 'r-x', path: fields[4] ?? '' };
    });
    return all.flatMap(({ from, to, offset, isCode, path }) => {
      const key = `${from} ${path}`;
      if (!isCode || seen.has(key)) return [];
      seen.add(key);
      const file = this.#fileAt(thread, path);
      const header = all.findLast((one) => one.path === path && one.offset === 0 && one.from <= from);
      const isInside = (at = -1): boolean => at >= offset && at < offset + to - from;
      if (file === null || header === undefined) return [];
      const { offsets } = file.list;
      return isInside(offsets[0]) && isInside(offsets.at(-1))
        ? loadedFile(thread, file, from - offset, header.from)
        : [];
    });
  }

  #fileAt({ tid, host }: Thread, inside: string): SiteFile | null {
    // The simulator's copy of a library has a hash before its name.
    const name = basename(inside).replace(/^[\da-f]{8}-/, '');
    const path = [`/proc/${tid}/root${inside}`, inside].find(existsSync);
    if (path === undefined || runtimeFiles.test(name) || utilities.test(name)) return null;
    const { size, ctimeMs } = statSync(path);
    const file = `${host.root.origin} ${name} ${size} ${ctimeMs}`;
    if (!this.#files.has(file))
      this.#files.set(file, this.#ask({ kind: 'sites', path, file }) ? this.#read(path, name) : null);
    return this.#files.get(file) ?? null;
  }

  #read(path: string, fileName: string): SiteFile {
    const list: SiteList = deserialize(readFileSync(`${places.run}/${sitesFile}`));
    rmSync(`${places.run}/${sitesFile}`);
    if (list.problem !== undefined) this.problems.add(`${fileName} ${list.problem}`);
    const descriptor = openSync(path, 'r');
    const siteAt = (offset: number): Site => {
      const index = lastAtMost(list.offsets, offset);
      const [name = '', traits = 0] = [list.names[lastAtMost(list.firsts, index)], list.traits[index]];
      const frames: Site['frames'] = () => {
        const file = new CodeFile(descriptor, fileName, { hasGoLines: true });
        file.offsets.add(offset);
        return ownFrames([{ file, offset }]);
      };
      const group = `${fileName} ${isOfLibrary(name, list.isGo) ? 'library' : kindOf(traits)}`;
      return { name: siteName(name, list.build, offset), traits, isLine: false, group, frames };
    };
    return { list, chosen: this.#chosen(list), siteAt };
  }

  #chosen({ build, offsets, traits, names, firsts }: SiteList): Uint32Array {
    const choice = this.#choice;
    const rng = this.#rng.fork('functions');
    const sorts = [syncTraits, choice.traits & ~syncTraits].map((bits) => ({
      bits,
      share: choice.isFocused ? 1 : sitesMax / traits.reduce((sum, own) => sum + Number((own & bits) !== 0), 0),
    }));
    const chosen: number[] = [];
    for (const [number, name] of names.entries()) {
      const lot = rng.fraction();
      if (name.includes('random_device') && name.includes('_M_getval')) continue; // its code may have been replaced
      const wanted = sorts.reduce((all, { bits, share }) => (lot < share ? all | bits : all), 0);
      const isChosen = choice.inFunction(name, build);
      for (let at = firsts[number] ?? 0; at < (firsts[number + 1] ?? offsets.length); at++)
        if (((traits[at] ?? 0) & wanted) !== 0 && isChosen(offsets[at] ?? 0)) chosen.push(offsets[at] ?? 0);
    }
    return Uint32Array.from(chosen);
  }
}

/** `base`: where the offset 0 of its code would be. */
function loadedFile({ process, memory }: Thread, file: SiteFile, base: number, headerAt: number): LoadedCode {
  const { breakpoints } = process.space;
  const shift = base - breakpoints.entry;
  // In a tiny file, code with breakpoints follows soon.
  const length = Math.min(headerBytes, Math.floor((file.list.offsets[0] ?? 0) / 2));
  const header = memory.read(headerAt, length);
  const isGone = (): boolean => anyThread(process)?.memory.read(headerAt, length).equals(header) !== true;
  return {
    isGo: file.list.isGo,
    trap: (purpose, onSite) => {
      const owner: BreakpointOwner = {
        isSilent: purpose === 'watch',
        isInherited: false,
        isGone,
        atBreakpoint: (thread, address) => onSite(thread, file.siteAt(address - shift), address),
      };
      const offsets = purpose === 'watch' ? file.list.offsets : file.chosen;
      if (!isGone())
        breakpoints.setLasting(
          process,
          owner,
          new Float64Array(offsets).map((offset) => offset + shift),
        );
      return {
        setAgain: (address) => void (isGone() || breakpoints.setAgain(process, owner, address)),
        remove: (address) => void (isGone() || breakpoints.remove(process, owner, Float64Array.of(address))),
        clear: () => breakpoints.clear(process, owner),
      };
    },
  };
}

function anyThread({ threads }: Process): Thread | undefined {
  return threads.values().next().value;
}
