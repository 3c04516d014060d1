import { sharedShortNames, withShortScopes } from './short-scopes.ts';

/** URLs, quoted words, keys and quoted source code are data, even if they look like the name of a function. */
const data = /(\b[a-z][a-z\d+]{1,15}:\/\/\S+|"[^"\s]*"|\bkeys? \S+|`[^`'\n]{1,200}[`'])/;

const javaPackage =
  /(?<![\w./@$-])(?:(?:javax?|org|com|io|net)\.(?:[a-z]\w*\.)+(?=[A-Z]\w*[a-z])|(?:[a-z]\w*\.){2,}(?=[A-Z]\w*(?:Exception\b|Error\b|[a-z]\w*[.$][\w<])))/g;
const javaFrame = String.raw`\s{1,9}at [\w.$/<>]+ ?\([\w .]+(?::\d+)?\)`;
const javaCallers = new RegExp(String.raw`(${javaFrame})(?:${javaFrame})+(?:\s+\.\.\. \d+ more)?`, 'g');

/** What follows the package tells a function from a file on a web server. */
const goImportPath =
  /(?<![\w./:@-])(?:[a-z][\w-]*\.)+[a-z]+\/(?:[\w.-]+\/)*(?=[\w-]+\.(?:\(\*|[A-Z]\w*[a-z]|\w+(?:\(|\.\w+ ?\(|\.func\d| \(\S+\.go:)))/g;
const goArguments = /(?<=\w\.\w+)\((?:\.\.\.|[{\s]*0x[\da-fx?,{}. _]*)\)/g;

/**
 * A sentence for a screen. Each function is named by its type and its own name alone, and an exception by its type and its text. The
 * sentence loses namespaces, packages, the arguments of templates, parameter lists, and the words that a runtime puts around a message.
 * Files, pages and JSON keep the whole names, and so do commands.
 */
export function withShortNames(sentence: string): string {
  const plain = withoutRuntimeWords(withoutTraceback(sentence));
  const shared = sharedShortNames(plain);
  const short = plain
    .split(data)
    .map((part, at) => (at % 2 === 1 ? part : withoutPackages(withShortScopes(part, shared))))
    .join('');
  return withoutRepeatedFunction(short);
}

function withoutRuntimeWords(text: string): string {
  return text
    .replaceAll(/terminate called after throwing an instance of '([^']+)'\s+what\(\):\s+/g, '$1: ')
    .replaceAll(/terminate called after throwing an instance of '([^']+)'/g, 'uncaught $1')
    .replaceAll(/(?:libc\+\+abi: )?terminating (?:with|due to) uncaught exception of type /g, '')
    .replaceAll(/(?<=\)(?: const)?) \[(?:with )?\w[\w :]* = (?:[^[\]]|\[[^[\]]*\])*\]/g, '')
    .replaceAll(/Exception in thread "[^"]*" (?=\w+\.)/g, '')
    .replaceAll(/thread '[^']*' (?:\(\d+\) )?(?=panicked at )/g, '')
    .replaceAll(/\snote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace\.?/g, '');
}

function withoutPackages(text: string): string {
  return text
    .replaceAll(javaCallers, '$1')
    .replaceAll(javaPackage, '')
    .replaceAll(goImportPath, '')
    .replaceAll(/(?<=\w\.)\(\*(\w+)(?:\[\.\.\.\])?\)(?=\.\w)/g, '$1')
    .replaceAll(goArguments, '');
}

/** A traceback of Python becomes its exception, with the innermost frame that is not one of a library. */
function withoutTraceback(text: string): string {
  const start = text.indexOf('Traceback (most recent call last):');
  if (start < 0) return text;
  const frames = [...text.slice(start).matchAll(/File "([^"]+)", line (\d+), in (\S+)/g)];
  const last = frames.at(-1);
  if (last === undefined) return text;
  const rest = text.slice(start + last.index + last[0].length);
  const thrown = /(?:\n[\w.]+|\s[\w.]*(?:Error|Exception|Exit|Interrupt)|\s(?:\w+\.)+[A-Z]\w+)(?=: |\s*$)/.exec(rest);
  if (thrown === null) return text;
  const [, file = '', line, name] = frames.findLast(([, path = '']) => !/\/lib\/python|^</.test(path)) ?? last;
  const place = `${name} (${file.replace(/^.*\//, '')}:${line})`;
  return `${text.slice(0, start)}${thrown[0].trim()} in ${place}${rest.slice(thrown.index + thrown[0].length)}`;
}

/** Many messages of C++ begin with their function, which the stack before them has named. */
function withoutRepeatedFunction(text: string): string {
  return text.replaceAll(/(?<=: )(\w+::~?\w+): /g, (whole, name: string, at: number) =>
    text.slice(0, at).includes(` in ${name} `) ? '' : whole,
  );
}
