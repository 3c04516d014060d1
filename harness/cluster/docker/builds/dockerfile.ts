/** Reads a Dockerfile as far as needed to tell what a build reads. Pure. The format: https://docs.docker.com/reference/dockerfile */
import { jsonOrNull } from '#foundation';

/** `keyword`: in capitals, and without `ONBUILD`. `flagsAt`: the place in the text just after it. `words`: without flags and here-documents. */
export type Instruction = Readonly<{
  keyword: string;
  flagsAt: number;
  flags: readonly string[];
  words: readonly string[];
}>;

/** The instructions of a Dockerfile. It refuses nothing, because the builder does that. */
export function instructionsOf(dockerfile: string): readonly Instruction[] {
  const directives = /^\uFEFF?(?:[ \t]*#[ \t]*\w+[ \t]*=.*\r?\n)*/.exec(dockerfile)?.[0] ?? '';
  const continued = /escape\s*=\s*`/i.test(directives) ? /`[ \t]*$/ : /\\[ \t]*$/;
  const lines = Array.from(dockerfile.matchAll(/([^\n]*?)\r?(?:\n|$)/g), ({ 1: text = '', index }) => ({
    text,
    index,
  }));
  const instructions: Instruction[] = [];
  let [joined, start] = ['', 0];
  for (let at = 0; at < lines.length; at += 1) {
    const { text = '', index = 0 } = lines[at] ?? {};
    if (/^\s*(?:#|$)/.test(text)) continue;
    if (joined === '') start = index;
    joined += text.replace(continued, '');
    if (continued.test(text)) continue;
    const [head = '', keyword = ''] = /^\s*(?:ONBUILD\s+)?(\w+)/i.exec(joined) ?? [];
    const { documents, ...parts } = partsOf(joined.slice(head.length));
    const flagsAt = dockerfile.indexOf(keyword, start) + keyword.length;
    instructions.push({ keyword: keyword.toUpperCase(), flagsAt, ...parts });
    for (const end of /^(?:RUN|COPY|ADD)$/i.test(keyword) ? documents : []) {
      const after = at;
      at = Math.max(
        at,
        lines.findIndex((line, place) => place > after && line.text.replace(/^\t+/, '') === end),
      );
    }
    joined = '';
  }
  return instructions;
}

/** The fields of each `--mount` of an instruction, such as `type` and `source`. */
export function mountsOf({ flags }: Instruction): readonly Readonly<Record<string, string>>[] {
  return flags
    .filter((flag) => flag.startsWith('--mount='))
    .map((flag) => flag.slice('--mount='.length).matchAll(/([^,=]+)(?:=([^,]*))?/g))
    .map((fields) => Object.fromEntries(Array.from(fields, ([, key = '', value = '']) => [key.toLowerCase(), value])));
}

/** `from`: a stage, an image or a named context; null: the context of the build. */
export type Read = Readonly<{ from: string | null; path: string }>;

/** What the instructions copy, mount or begin with. The variables in `from` have their values from `args`, or else their defaults. */
export function readsOf(
  instructions: readonly Instruction[],
  args: Readonly<Record<string, unknown>>,
): readonly Read[] {
  const values = new Map<string, string>();
  const filled = (text: string): string =>
    text.replaceAll(
      /\$(\w+)|\$\{(\w+)(?::?-([^}]*))?\}/g,
      (_all, bare?: string, braced?: string, otherwise?: string) =>
        values.get(bare ?? braced ?? '') || (otherwise ?? ''),
    );
  return instructions.flatMap((instruction): readonly Read[] => {
    const { keyword, flags, words } = instruction;
    const read = (from: string | undefined, path: string): Read => ({ from: from ? filled(from) : null, path });
    if (keyword === 'FROM') return words.slice(0, 1).map((image) => read(image, '.'));
    if (keyword === 'COPY' || keyword === 'ADD') {
      const from = flags.find((flag) => flag.startsWith('--from='))?.slice('--from='.length);
      return words.slice(0, -1).map((path) => read(from, path));
    }
    for (const [name = '', value] of keyword === 'ARG' ? words.map((word) => word.split(/=(.*)/)) : []) {
      const given = args[name];
      if (typeof given === 'string' || typeof given === 'number') values.set(name, String(given));
      else if (value !== undefined) values.set(name, filled(value));
    }
    return mountsOf(instruction)
      .filter(({ type = 'bind', from }) => /^bind$|\$/i.test(type) || from !== undefined)
      .map(({ from, src, source }) => read(from, source ?? src ?? '.'));
  });
}

/** `documents`: the words that end the here-documents which follow. */
function partsOf(text: string): Pick<Instruction, 'flags' | 'words'> & Readonly<{ documents: readonly string[] }> {
  const all: readonly string[] = text.match(/(?:\d*<<-?\s*)?(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|\S)+/g) ?? [];
  const unquoted = (word: string): string => word.replaceAll(/["']/g, '');
  const first = all.findIndex((word) => !word.startsWith('--'));
  const [flags, rest] = first < 0 ? [all, []] : [all.slice(0, first), all.slice(first)];
  const list = jsonOrNull(rest.join(' '));
  if (Array.isArray(list)) return { flags: flags.map(unquoted), words: list.map(String), documents: [] };
  const opening = /^\d*<<-?\s*(?=[^<]+$)/;
  return {
    flags: flags.map(unquoted),
    words: rest.filter((word) => !opening.test(word)).map(unquoted),
    documents: rest.filter((word) => opening.test(word)).map((word) => unquoted(word.replace(opening, ''))),
  };
}
