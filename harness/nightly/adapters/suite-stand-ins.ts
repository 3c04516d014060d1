/** A night stores its suite and names its commands everywhere, so it reads the suite with stand-ins. Its commands inherit their values. */
import {
  commandWords,
  foundSecrets,
  orElse,
  type Secrets,
  type Variable,
  withoutStandIns,
  withStandIns,
} from '#foundation';

/** The text of a suite with stand-ins for the secrets that its `commands` and its comments give to `--set`. */
export function suiteWithStandIns(text: string, commands: readonly string[]): string {
  const copy = withStandIns(text, secretsOf([...commands, ...(text.match(/(?<=#.*)--set[ =].*/g) ?? [])]), {
    of: 'SET',
    taken: process.env,
  });
  Object.assign(process.env, copy.variables);
  return copy.text;
}

/** Whether a command of the copy has no secret, and means the same as the `original`. Escapes and short secrets may prevent that. */
export function standsFor(command: string, original: string): boolean {
  const meaning = (one: string): string =>
    JSON.stringify(wordsOf(one).map((word) => withoutStandIns(word, (variable) => process.env[variable] ?? variable)));
  return Object.keys(secretsOf([command])).length === 0 && meaning(command) === meaning(original);
}

function secretsOf(commands: readonly string[]): Secrets {
  const variables = commands.map(wordsOf).flatMap((words) =>
    words.flatMap((word, at): Variable[] => {
      const isSetting = words[at - 1] === '--set';
      const [, key, value = ''] = (isSetting ? /^([^=]+)=(.*)$/s : /^--set=([^=]+)=(.*)$/s).exec(word) ?? [];
      return key === undefined ? [] : [[key, value]];
    }),
  );
  return Object.fromEntries(Object.entries(foundSecrets({ variables })).filter(([, { kind }]) => kind !== 'public'));
}

/** The check of the commands refuses one that cannot be split. */
function wordsOf(command: string): readonly string[] {
  return orElse(() => commandWords(command), []);
}
