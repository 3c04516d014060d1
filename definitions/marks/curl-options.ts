import { UsageError } from '#foundation';

/** An option by its long name. An address without a flag is `url`. */
export type CurlOption = readonly [name: string, value: string];

/** Each entry is a long name, perhaps with a short one. The later ones concern only the output or the patience of curl. */
const withValue =
  table(`request:X header:H data:d data-ascii data-raw data-binary data-urlencode json form:F form-string
  user:u oauth2-bearer cookie:b user-agent:A referer:e url url-query upload-file:T range:r
  output:o write-out:w dump-header:D cookie-jar:c max-time:m connect-timeout max-redirs retry retry-delay retry-max-time cacert noproxy
  stderr trace trace-ascii limit-rate keepalive-time`);
const switches = table(`get:G
  location:L location-trusted compressed basic silent:s show-error:S verbose:v include:i show-headers fail:f fail-with-body insecure:k
  globoff:g no-buffer:N progress-bar:# no-progress-meter path-as-is http1.0:0 http1.1 http2 ipv4:4 ipv6:6 disable:q retry-connrefused
  retry-all-errors fail-early no-keepalive tcp-nodelay trace-time tlsv1.2 tlsv1.3 remote-name:O`);
/** Repeats among them are removed at once, so that a long word takes no quadratic time. */
const shortSwitches = new RegExp(
  `^[${[...switches.keys()].flatMap((flag) => flag.match(/(?<=^-)[^-]/) ?? []).join('')}]+`,
);

/** Reads the arguments of curl. @throws UsageError for an option that a run cannot honour */
export function curlOptions(words: readonly string[]): readonly CurlOption[] {
  const options: CurlOption[] = [];
  const left = words.toReversed();
  for (let word = left.pop(); word !== undefined; word = left.pop()) {
    const [start = '', flag] = /^(--[^=\s]+)=?/.exec(word) ?? /^(-[^-])/.exec(word) ?? [];
    const joined = flag === word ? undefined : word.slice(start.length);
    if (flag === undefined) {
      if (word !== '--') options.push(['url', word]);
      continue;
    }
    const name = withValue.get(flag) ?? switches.get(flag);
    if (name === undefined)
      throw new UsageError(`the option ${flag.slice(0, 40)} of curl is not supported; leave it out.`);
    const value = switches.has(flag) ? '' : (joined ?? left.pop());
    if (value === undefined) throw new UsageError(`${flag} has no value; paste the whole line.`);
    if (switches.has(flag) && flag.length === 2 && joined !== undefined)
      left.push(`-${joined.replace(shortSwitches, (all) => [...new Set(all)].join(''))}`);
    options.push([name, value]);
  }
  return options;
}

function table(entries: string): ReadonlyMap<string, string> {
  return new Map(
    entries.split(/\s+/).flatMap((entry) => {
      const [long = '', short = `-${long}`] = entry.split(':');
      return [`--${long}`, `-${short}`].map((flag) => [flag, long] as const);
    }),
  );
}
