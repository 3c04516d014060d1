import * as z from 'zod/mini';

/** A mistake in a file or a module. `path` leads to the value. */
export type Problem = Readonly<{ path: readonly PropertyKey[]; message: string; code?: z.core.$ZodIssue['code'] }>;

/** Stands for the key in the message of a schema, which does not know where it is used. */
export const keyName = '\0key';

/** Zod has one message for all unknown keys of an object. This separates them. */
export const betweenMessages = '\0and';

/** The value that `schema` reads from `input`, or else its problems. Unknown keys come first, because they explain missing ones. */
export function checked<Value>(
  schema: z.ZodMiniType<Value>,
  input: unknown,
): Readonly<{ value: Value | undefined; problems: readonly Problem[] }> {
  const { data, error } = z.safeParse(schema, input);
  const isUnknownKey = ({ code }: Problem): number => Number(code === 'unrecognized_keys');
  const problems = (error?.issues ?? []).flatMap((issue) => problemsOf(issue, []));
  return { value: data, problems: problems.toSorted((one, other) => isUnknownKey(other) - isUnknownKey(one)) };
}

function problemsOf(issue: z.core.$ZodIssue, outer: readonly PropertyKey[]): readonly Problem[] {
  const { code } = issue;
  const path = [...outer, ...issue.path];
  const worded = (message: string): string => message.replaceAll(keyName, () => nameOf(path)).replaceAll('\n', '\\n');
  if (code === 'unrecognized_keys') {
    const messages = worded(issue.message).split(betweenMessages);
    return issue.keys.map((key, place) => ({ code, path: [...path, key], message: messages[place] ?? '' }));
  }
  if (code !== 'invalid_union') return [{ code, path, message: worded(issue.message) }];
  const forms = issue.errors.map((issues) => issues.flatMap((inner) => problemsOf(inner, path)));
  const hasOtherShape = (problem: Problem): boolean =>
    problem.code === 'invalid_type' && problem.path.length === path.length;
  return forms.find((problems) => !problems.some(hasOtherShape)) ?? forms[0] ?? [];
}

/** Such as `hunt.faults`. A key in the item of a list has only its own name. */
function nameOf(path: readonly PropertyKey[]): string {
  const keys = path.slice(0, path.findLastIndex((step) => typeof step === 'string') + 1);
  return keys.slice(keys.findLastIndex((step) => typeof step === 'number') + 1).join('.');
}
