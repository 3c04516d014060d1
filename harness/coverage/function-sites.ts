import { SITE } from '#simulator';
import type { Architecture } from '#simulator/tracer/architecture';

/** As objdump prints it. */
export type Instruction = Readonly<{ address: number; text: string }>;

/** `callee`: the address of the function that has just returned there. */
export type FoundSite = Readonly<{ address: number; traits: number; callee: number | null }>;

/** `nameAt`: the name of the function that begins at an address. */
export type SiteContext = Pick<Architecture, 'disassembly' | 'sharing'> &
  Readonly<{ isGo: boolean; nameAt(address: number): string | undefined }>;

const syncs =
  /^_*(?:(?:interceptor_)?pthread_(?:mutex|rwlock|cond|spin|create)|sem_|mtx_|cnd_|uv_(?:mutex|rwlock|cond|async)|(?:tsan_)?atomic|aarch64_(?:cas|swp|ld)|ZNSt18condition_variable|(?:internal\/)?sync[./]|runtime\.(?:chan|select|closechan|newproc))/;

/** The instructions of one function before which a thread may meet another. None if the function has unknown data, which a breakpoint would damage. Pure. */
export function functionSites(instructions: readonly Instruction[], context: SiteContext): readonly FoundSite[] {
  const { disassembly, sharing, isGo, nameAt } = context;
  const starts = new Set(instructions.map(({ address }) => address));
  const [first = 0, last = 0] = [instructions[0]?.address, instructions.at(-1)?.address];
  const hasFrame = instructions.slice(0, 12).some(({ text }) => sharing.setsFrame.test(text));
  const locals = [sharing.local, ...(hasFrame ? [sharing.frame] : []), ...(isGo ? [sharing.goroutine] : [])];
  const constants = new Set(
    instructions
      .flatMap(({ text }) => sharing.constant.exec(text)?.[1] ?? [])
      .flatMap((hex) => [0, 4].map((more) => Number.parseInt(hex, 16) + more)),
  );
  let isExclusive = false;
  const sites: FoundSite[] = [];
  let after: Omit<FoundSite, 'address'> = { traits: 0, callee: null };
  for (const { address, text: whole } of instructions) {
    const text = whole.replace(disassembly.prefixes, '');
    if (constants.has(address)) continue;
    if (disassembly.data.test(text)) return [];
    if (disassembly.padding.test(text)) continue;
    const call = sharing.call.exec(text);
    const ends = disassembly.endsBlock.test(text);
    const target = Number.parseInt(
      call?.[1] ?? (ends ? disassembly.target.exec(text.replace('0x', ''))?.[1] : '') ?? '',
      16,
    );
    const isInside = target >= first && target <= last;
    if (isInside && !starts.has(target)) return [];
    // A function may end with a jump to another one, such as `pthread_mutex_unlock`.
    const name = (call !== null || ends) && !isInside ? (nameAt(target) ?? /<([^+]*)>/.exec(text)?.[1] ?? '') : '';
    const isSync = sharing.atomic.test(text) || syncs.test(name);
    const isShared = call === null && sharing.memory.test(text) && !locals.some((local) => local.test(text));
    const access = isShared ? (sharing.store.test(text) ? SITE.store : SITE.load) : 0;
    const traits = after.traits | access | (isSync ? SITE.beforeSync : 0);
    if (traits !== 0 && !isExclusive) sites.push({ address, traits, callee: after.callee });
    const exclusive = sharing.exclusive.exec(text);
    if (exclusive !== null) isExclusive = exclusive[1] !== undefined;
    const ofSync = /unlock/i.test(name) ? SITE.afterUnlock : SITE.afterSync;
    after = {
      traits: ends ? 0 : isSync ? ofSync : call === null ? 0 : SITE.afterCall,
      callee: call === null ? null : target,
    };
  }
  return sites;
}
