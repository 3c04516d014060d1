/** Tells secrets from other values, by their names and their looks. Pure. */
import { secretPartLength } from './hidden-secrets.ts';
import { quotedValues, settingValues, type Variable, wordValues } from './named-values.ts';
import type { FoundSecret } from './secret-spans.ts';

/**
 * `texts`: commands, URLs and definitions. `configurations`: files with settings, and shell scripts. `programs`: other source code.
 * `names`: those of nodes, services and images. `choices`: the values among which settings choose. `taken`: the secrets that
 * the definition declares. `declared`: those that Compose declares, which count whatever they look like.
 */
export type SecretSources = Readonly<{
  variables: readonly Variable[];
  declared?: readonly Variable[];
  texts?: readonly string[];
  configurations?: readonly string[];
  programs?: readonly string[];
  names?: readonly string[];
  choices?: readonly string[];
  taken?: Readonly<Record<string, string>>;
}>;

const passwordWord = /(?:password|passwd|passphrase|pwd|secret)s?$|^(?:require|db|pg|ssh|admin|root|user)?pass$/;
const tokenWord = /tokens?$|^(?:api|access|secret|private|master|auth|app)?keys?$/;
/** Such a name often chooses a method instead. */
const authWord = /^(?:master)?auth$|^(?:authorization|credentials?|creds|pw)$/;
const authMethod =
  /^(?:basic|bearer|digest|plain|login|simple|trust|md5|scram[\w-]*|sasl\w*|ldap|jwt|o(?:auth2?|idc)|kerberos|anonymous|internal|external|m?tls)$|^\w+:\/\//i;
/** A name with such a word after "password" or "key" only says something about a secret. */
const aboutSecret =
  /^(?:file|path|dir|folder|url|uri|endpoint|host|port|name|id|header|field|column|prefix|suffix|pattern|format|type|mode|method|policy|alg|algorithm|encryption|encoding|class|(?:de)?serializer|converter|count|size|length|bits|min|max|limit|ttl|timeout|expiry|expires|expiration|lifetime|interval|issuer|audience|enabled|required)s?$/;
/** Such keys belong to data, and such flags take no value. */
const beforeOther =
  /^(?:routing|binding|partition|shard|sort|primary|foreign|cache|lock|leader|queue|stream|idempotency|public|no|skip|ask)$/;
const nameOfName = /(?:^|_)(?:user|username|db|database|name|host|vhost)$/i;

/** Switches, placeholders, stand-ins, paths and files. */
const noSecret =
  /^(?:true|false|yes|no|on|off|none|null|nil|enabled|disabled|auto|required|optional)$|^\$(?:\{.*\}|[A-Z_]+)$|^\{[\w:|]+\}$|^__BALLOTPROOF_|\.(?:pem|key|crt|json|jks|p12|txt)$/i;
const path = /^(?:\.{0,2}|~)\/[a-z\d_./-]*$/;
const quantity = /^[-^~]?\d{1,7}(?:\.\d+)*\s?(?:[a-z]{1,3}|seconds|minutes|hours|days)?$/i;
/** Well-known passwords that are also words of logs, and the words by which crashes are recognized. */
const commonWord =
  /^(?:pass(?:word)?|secret|token|admin|root|user|guest|test(?:ing)?|example|default|dev(?:elopment)?|local(?:host)?|production|postgres(?:ql)?|mysql|mariadb|mongo(?:db)?|redis|rabbit(?:mq)?|cassandra|elastic|keycloak|database)$|^[a-z]*(?:error|exception|assert|panic|fatal|traceback|segmentation|sanitizer|goroutine|overflow|undefined|terminate)[a-z]*$/i;

const inUrl = /(?:\/\/([^\s:/@"'`]*):([^\s/"'`]+)@|(?<![\w-])([\w-]+):([^\s:/@"'`]+)@(?=tcp\())/g;
/** Among the many settings of a file, "key", "token" and "auth" alone mean too many other things. */
const credentialName =
  /(?:^| )(?:(?:api|access|secret|private|master|auth|app|admin|root|bearer) ?(?:key|token)s?|masterauth)$/;

/** The secrets among the variables and in the texts, by name. A name that two values have gets a number. */
export function foundSecrets(sources: SecretSources): Readonly<Record<string, FoundSecret>> {
  const { variables, texts = [], configurations = [], programs = [], choices = [], taken = {} } = sources;
  const declared = (sources.declared ?? []).flatMap(withShortLines);
  const named = variables.flatMap(([name, value]) => (nameOfName.test(name) ? value : []));
  const files = [...configurations, ...programs.map(literalsOf)];
  const inUrls = [...variables, ...[...texts, ...files].map((text): Variable => ['URL', text])].flatMap(
    passwordsInUrls,
  );
  const names = [...(sources.names ?? []), ...named, ...inUrls.map(({ user }) => user)];
  const inTexts = [...variables.map(([, value]) => value), ...texts].flatMap(variablesIn);
  const inFiles = [
    ...[...variables.map(([, value]) => value), ...configurations].flatMap(settingValues),
    ...[...texts, ...programs].flatMap(quotedValues),
    ...files.flatMap(wordValues),
  ].filter(isCredential);
  const candidates = [
    ...variables.filter(isSecret).flatMap(withListed),
    ...inUrls.flatMap(({ variables: own }) => own),
    ...inTexts.filter(isSecret),
    ...declared,
    ...[...variables, ...inTexts, ...[...texts, ...files].flatMap(passwordsOfTools), ...inFiles].flatMap(credentialsIn),
    ...inFiles.filter(isSecret),
    ...files.flatMap(loginsIn).filter(isSecret),
    ...texts.flatMap(privateKeysIn),
  ];
  const found: Record<string, FoundSecret> = {};
  const values = new Set(Object.values(taken));
  for (const [given, value] of candidates) {
    const isDeclared = declared.some(([, one]) => one === value);
    // A value that stands among the choices is a word of the program.
    if (values.has(value) || (!isDeclared && choices.some((choice) => choice.includes(value)))) continue;
    values.add(value);
    const first = given.replaceAll(/[^\w.-]/g, '_');
    let name = first;
    for (let count = 2; name in found || name in taken; count++) name = `${first}_${count}`;
    found[name] = isDeclared
      ? { value, kind: kindOf('', value, sources.names ?? []), isDeclared }
      : { value, kind: kindOf(given, value, names) };
  }
  return found;
}

function isSecret([name, value]: Variable): boolean {
  if (value.trim().length < 3 || noSecret.test(value) || path.test(value)) return false;
  if (/^(?:OLD)?PWD$/.test(name) && value.startsWith('/')) return false;
  const words = wordsOf(name);
  const at = words.findLastIndex((word) => passwordWord.test(word) || tokenWord.test(word));
  if (at < 0 || words.slice(at + 1).some((word) => aboutSecret.test(word))) return false;
  if (beforeOther.test(words[at - 1] ?? '') && !looksRandom(value)) return false;
  return !quantity.test(value) || passwordWord.test(words.at(-1) ?? '');
}

/** A secret, and those of its lines that are too short to be hidden with it. A mere bracket is none. */
function withShortLines([name, text]: Variable): readonly Variable[] {
  const lines = text.split(/[\r\n]+/).map((line) => line.trim());
  const short = lines.filter((line) => line.length < secretPartLength && /[\p{L}\d]/u.test(line));
  // A shorter text is hidden by its lines alone.
  const whole = text.trim().length >= secretPartLength || short.length === 0 ? [text.trim()] : [];
  return [...whole, ...short].flatMap((value): Variable[] => (value === '' ? [] : [[name, value]]));
}

/** The value of a variable such as REDISCLI_AUTH, and its password if it has the form `user:password`, `user/password` or `Basic TEXT`. */
function credentialsIn([name, value]: Variable): readonly Variable[] {
  const words = wordsOf(name);
  const isAuth = authWord.test(words.at(-1) ?? '') && !beforeOther.test(words.at(-2) ?? '');
  if (!isAuth || authMethod.test(value) || !isSecret(['password', value]) || /\{.*\}/.test(value)) return [];
  const parts = [value, value.replace(/^[\w.@-]+[:/ ]/, '')];
  return parts.flatMap((part): Variable[] => (isSecret(['password', part]) ? [[name, part]] : []));
}

/** Health checks give passwords to these clients in flags of one letter. */
function passwordsOfTools(text: string): readonly Variable[] {
  const flag =
    /\b(?:(?:redis|valkey|keydb)-cli\b[^\n;&|]*? -a +|(?:mysql|mariadb)(?:-?admin)?(?= )[^\n;&|]*? -p|(?:mongosh|cqlsh|sshpass)(?= )[^\n;&|]*? -p +)["']?([^\s"'`;&|$]+)/g;
  return Array.from(text.matchAll(flag), ([, value = '']): Variable => ['CLIENT_AUTH', value]);
}

function kindOf(name: string, value: string, names: readonly string[]): FoundSecret['kind'] {
  const isWord = /^[a-z]+$/i.test(value);
  // A setting such as `token: fencing` chooses a mode.
  const isMode = isWord && /^(?:key|token|pass)$/.test(name);
  if (isMode || commonWord.test(value) || names.some((one) => one.includes(value))) return 'public';
  // Numbers and hexadecimal digits also occur in values, times and ids.
  const lengthMin = /^\d+$/.test(value) ? 20 : isWord ? 8 : /^[\da-f.]+$/i.test(value) ? 10 : 5;
  return value.length < lengthMin ? 'short' : 'rare';
}

function looksRandom(value: string): boolean {
  return (value.match(/[a-z]\d/gi)?.length ?? 0) >= 3;
}

function wordsOf(name: string): readonly string[] {
  return (
    name
      .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .match(/[a-z]+/g) ?? []
  );
}

/** A variable such as API_KEYS may have several. */
function withListed([name, value]: Variable): readonly Variable[] {
  const parts = /s$/i.test(name) && !value.includes('\n') ? value.split(/, */) : [];
  return [value, ...parts].map((part): Variable => [name, part]).filter(isSecret);
}

function passwordsInUrls([name, text]: Variable): readonly Readonly<{ user: string; variables: Variable[] }>[] {
  return [...text.matchAll(inUrl)].flatMap(([, ...parts]) => {
    const [user = '', password = ''] = parts.filter((part) => part !== undefined);
    if (/^\$|\{.*\}|^__BALLOTPROOF_|^%s$/.test(password)) return [];
    const decoded = new URLSearchParams(`p=${password.replaceAll('+', '%2B').replaceAll('&', '%26')}`).get('p');
    return { user, variables: [decoded ?? password, password].map((one): Variable => [`${name}_PASSWORD`, one]) };
  });
}

function variablesIn(text: string): readonly Variable[] {
  // In a request or a command, "key" is that of the data.
  return [...wordValues(text), ...loginsIn(text)].filter(([name]) => !/^keys?$/i.test(name));
}

/** The credentials of HTTP, in headers and in the flags of clients. */
function loginsIn(text: string): readonly Variable[] {
  const values = (pattern: RegExp): readonly string[] => Array.from(text.matchAll(pattern), ([, value = '']) => value);
  const basics = values(/\bBasic ([A-Za-z\d+/]{8,}=*)/gi).flatMap((encoded): Variable[] => {
    const [, password] = /^[ -9;-~]*:([^\p{Cc}\uFFFD]*)$/u.exec(Buffer.from(encoded, 'base64').toString()) ?? [];
    return password === undefined ? [] : [encoded, password].map((one) => ['BASIC_PASSWORD', one]);
  });
  const tokens = [
    ...values(/\bBearer ([\w.~+/=-]{8,})/g),
    ...values(/\bAuthorization["']?: *["']?(?!Basic)\w+ ((?=\S*\d)[\w.~+/=:-]{8,})/gi),
  ];
  const passwords = [
    ...values(/\bcurl\b[^\n;&|]*? (?:-u *|--user[ =])["']?[^\s:"']*:([^\s"'`;&|${]+)(?![^\s"'`;&|])/g),
    ...values(/^[ \t]*user \S+ [^\n>]*(?<= )>([^\s${]+)(?!\S)/gm),
  ];
  return [
    ...tokens.map((value): Variable => ['TOKEN', value]),
    ...basics,
    ...passwords.map((value): Variable => ['PASSWORD', value]),
  ];
}

/** Whether a value that may be any setting is meant as a credential: its name says so, or it looks like one. */
function isCredential([name, value]: Variable): boolean {
  const words = wordsOf(name);
  const isNamed = passwordWord.test(words.at(-1) ?? '') || credentialName.test(words.join(' '));
  return isNamed || (!/^keys?$/i.test(name) && /^\S{8,}$/.test(value) && looksRandom(value));
}

/** The texts in the quotes of a program, where it has its commands and URLs. */
function literalsOf(program: string): string {
  return Array.from(program.matchAll(/(["'`])((?:(?!\1)[^\\\n]|\\.){8,4096})\1/g), ([, , text]) => `: ${text}`).join(
    '\n',
  );
}

/** The lines between the first and the last one of each private key. */
function privateKeysIn(text: string): readonly Variable[] {
  const keys = text.matchAll(/-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\s|\\n)*([\w\s+/=\\]{40,}?)(?:\s|\\n)*-----END/g);
  return Array.from(keys, ([, body = '']): Variable => ['PRIVATE_KEY', body]);
}
