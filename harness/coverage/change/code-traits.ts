/**
 * A change in one inlined function gives its neighbors other registers and another order. So their code is compared by traits that outlast
 * that: constants, strings, variables, calls and kinds of arithmetic.
 */
import type { Instruction } from './instructions.ts';

/** The traits of one form of an instruction. */
export type Traits = (form: string) => readonly string[];

const stackSlot = /-?\w*\(%rsp[^)]*\)|-\w+\(%rbp[^)]*\)/g;

/** Numbers, strings, variables and called functions. */
const operands: Traits = (form) =>
  /%rsp$|<runtime\.(?:morestack|gcWriteBarrier)/.test(form)
    ? []
    : (form.replaceAll(stackSlot, '').match(/<[^>]*>|0x[1-9a-f]\w*/g) ?? []);

/** The numbers and strings that the source may have as they are. */
export const literals: Traits = (form) => (form.endsWith('%rsp') ? [] : (form.match(/<[\da-f]{12}>|\$0x\w+/g) ?? []));

/** The operands, and the arithmetic that does not also compute addresses. */
export const values: Traits = (form) => {
  const [, arithmetic] = /^i?(mul|div|and|or|neg|not|xor(?! +(%\w+),\2$)(?!p))/.exec(form) ?? [];
  return arithmetic === undefined ? operands(form) : [...operands(form), arithmetic];
};

/** The whole instruction without its registers. Those that only move a value between registers and the stack have none. */
export const shapes: Traits = (form) => {
  const shape = form.replaceAll(stackSlot, '%').replaceAll(/%\w*|\{\d*\}| /g, '');
  return form.endsWith('%rsp') || /^(?:mov\w*,|xchg,|push|pop|jmp|ret)$/.test(shape) ? [] : [shape];
};

/** The traits that one code has more often than the other, as `+TRAIT` or `-TRAIT`. `countsOnce`: only those that the other lacks. */
export function difference(
  old: readonly Instruction[],
  now: readonly Instruction[],
  traits: Traits,
  countsOnce = false,
): ReadonlySet<string> {
  const surplus = (code: readonly Instruction[], other: readonly Instruction[]): readonly string[] => {
    const left = new Map<string, number>();
    for (const { forms } of other)
      for (const trait of new Set(forms.flatMap(traits))) left.set(trait, (left.get(trait) ?? 0) + 1);
    const isLeft = (trait: string): boolean => (left.get(trait) ?? 0) > 0;
    // An instruction with one form has no choice, so it comes first.
    return code
      .toSorted((one, next) => one.forms.length - next.forms.length)
      .flatMap(({ forms }) => {
        const choices = forms.map(traits);
        const chosen = choices.find((all) => all.every(isLeft)) ?? choices[0] ?? [];
        const lacking = chosen.filter((trait) => !isLeft(trait));
        if (!countsOnce) for (const trait of new Set(chosen)) left.set(trait, (left.get(trait) ?? 0) - 1);
        return lacking;
      });
  };
  return new Set([...surplus(now, old).map((trait) => `+${trait}`), ...surplus(old, now).map((trait) => `-${trait}`)]);
}

export function isSameCode(old: readonly Instruction[], now: readonly Instruction[]): boolean {
  return old.length === now.length && old.every(({ forms }, at) => forms.some((form) => now[at]?.forms.includes(form)));
}

/** Whether it calls, branches or stores. The compiler may move any other instruction to a place where it runs in vain. */
export function hasEffect({ forms: [form = ''] }: Instruction): boolean {
  return /^(?:call|j)|^(?!cmp|test).*[)>]$/.test(form.replaceAll(stackSlot, '%'));
}
