/** The settings that a running server has reported, by their names. */
export type Reported = Readonly<Record<string, string>>;
export type ReportedByNode = Readonly<Record<string, Reported>>;

/** What a Compose file gives a service. `files`: the texts of small files, by their paths in the container or in its build context. */
export type ServiceTexts = Readonly<{
  image: string;
  words: readonly string[];
  variables: Readonly<Record<string, string>>;
  files: Readonly<Record<string, string>>;
  /** The folders that it keeps in memory. */
  tmpfs: readonly string[];
  /** They replace the values in its texts (default: it was not asked). */
  reported?: Reported | undefined;
}>;

/** A value in a script or a file of settings: in quotes, the output of a command, a variable, or a word. */
const valuePattern = String.raw`"([^"\n]*)"|'([^'\n]*)'|(\$\([^)]*\)|\$\{[^}]*\}|[^\s,;}]+)`;

/** Finds the settings of some servers, whether they are variables, options or lines of a file. Pure. */
export class ServerSettings {
  readonly servers: readonly ServiceTexts[];
  readonly #others: readonly ServiceTexts[];

  constructor(servers: readonly ServiceTexts[], others: readonly ServiceTexts[] = []) {
    this.servers = servers;
    this.#others = others;
  }

  /** The settings of the servers, and then those of the other services. */
  get ofProject(): ServerSettings {
    return new ServerSettings([...this.servers, ...this.#others]);
  }

  /** The settings of each server alone. */
  get each(): readonly ServerSettings[] {
    return this.servers.map((server) => new ServerSettings([server]));
  }

  /**
   * The values of the settings with one of these names, without repeats. For each server, the one that takes effect comes first. A name is
   * a pattern without groups that capture. Case does not matter, and `-` also stands for `_`.
   */
  values(...names: readonly string[]): readonly string[] {
    const name = `(?:${names.join('|').replaceAll('-', '[-_]')})`;
    return [...new Set(this.servers.flatMap((server) => valuesIn(server, name)))];
  }

  value(...names: readonly string[]): string | undefined {
    return this.values(...names)[0];
  }

  /** What the first server has reported as this setting. Undefined: it has not. */
  reported(name: string): string | undefined {
    return this.servers[0]?.reported?.[name];
  }

  /** Whether an image, a command, a variable or a file has such a text, outside of comments. */
  mentions(pattern: RegExp): boolean {
    return this.servers.some((server) =>
      [server.image, ...Object.keys(server.variables), ...textsOf(server)].some((text) => pattern.test(text)),
    );
  }
}

function valuesIn(server: ServiceTexts, name: string): readonly string[] {
  const { words, variables, files, reported = {} } = server;
  const known = Object.entries(reported).filter(([key]) => new RegExp(`^${name}$`, 'i').test(key));
  if (known.length > 0) return known.map(([, value]) => value);
  const option = new RegExp(`^--?${name}(?:=(.*))?$`, 'is');
  const ofOptions = words.flatMap((word, at) => {
    const match = option.exec(word);
    return match === null ? [] : (match[1] ?? words[at + 1] ?? []);
  });
  const ofVariables = Object.entries(variables).flatMap(([key, value]) => {
    if (new RegExp(`^${name}$`, 'i').test(key)) return value;
    return new RegExp(`^${name}_FILE$`, 'i').test(key) ? (files[value]?.trim() ?? []) : [];
  });
  const line = new RegExp(
    String.raw`(?<![\w$-])-{0,2}${name}(?:"?[ \t]*[=:][ \t]*|[ \t]+|", *)(?:${valuePattern})`,
    'gi',
  );
  const ofTexts = textsOf(server).flatMap((text) =>
    Array.from(text.matchAll(line), ([, double, single, plain = '']) =>
      // A quote may close a whole line, as in `echo "appendonly yes"`.
      expanded(double ?? single ?? plain.replace(/["']$/, ''), server),
    ).toReversed(),
  );
  return [...ofOptions.toReversed(), ...ofVariables, ...ofTexts];
}

function textsOf({ words, variables, files }: ServiceTexts): readonly string[] {
  const ofFiles = Object.values(files).map((text) => text.replaceAll(/^[ \t]*#.*/gm, ''));
  return [...words, ...Object.values(variables), ...ofFiles];
}

function expanded(text: string, { variables, files }: ServiceTexts): string {
  return text
    .replaceAll(/\$\{(\w+)[^}]*\}|\$(\w+)/g, (whole, one?: string, other = '') => variables[one ?? other] ?? whole)
    .replaceAll(/\$\((?:cat|<) *(\S+)\)/g, (whole, path: string) => files[path]?.trim() ?? whole);
}
