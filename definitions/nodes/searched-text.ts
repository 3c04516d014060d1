import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { foundSecrets, orElse, perRun, secretFileBytesMax, UsageError } from '#foundation';

const program = /\.(?:[cm]?[jt]s|py|rb|go|rs|c|cc|cpp|h|java|kt|scala|clj|exs?|erl|php|pl|lua|cs)$/i;
/** One of these stands before or beside each secret that a file can show. */
const sign =
  /pass(?!e[dns]|age|port)|pwd?\b|secret|token|auth(?!or(?!iz))|cred(?!it)|[\w-]key|identified|bearer |basic |curl |-cli |mysql|mariadb|:[^\s:/@]{1,256}@/gi;
/** A passage is the line of a sign and the next one. Generated files may be one long line. */
const around = { before: 256, after: 1024 } as const;
/** With more, the search for them would slow down each line of each log. */
const passagesMax = 2000;

/** By path. A command asks for the same file in each run. */
const ofLargeFiles = perRun(() => new Map<string, Readonly<{ version: string; text: string }>>());

/**
 * The text of a file in which secrets are searched. Of a large one, these are only the passages that have one. Empty if it is no text file.
 * @throws UsageError if it has too many secrets
 */
export function searchedText(path: string): string {
  const status = orElse(() => statSync(path, { throwIfNoEntry: false }), undefined);
  if (status?.isFile() !== true) return '';
  if (status.size <= secretFileBytesMax) return orElse(() => [...piecesOf(path)].join(''), '');
  const version = `${status.size} ${status.ctimeMs}`;
  const known = ofLargeFiles().get(path);
  const text = known?.version === version ? known.text : secretPassages(path);
  ofLargeFiles().set(path, { version, text });
  return text;
}

/** Whether it is source code, and no configuration or shell script. */
export function isProgram(path: string, text: string): boolean {
  return program.test(path) || /^#!(?!.*sh\b)/.test(text);
}

function secretPassages(path: string): string {
  const kept = new Set<string>();
  let shebang: string | undefined;
  const hasSecret = (text: string): boolean => {
    const kind = isProgram(path, shebang ?? '') ? 'programs' : 'configurations';
    return Object.keys(foundSecrets({ variables: [], [kind]: [text] })).length > 0;
  };
  let rest = '';
  for (const piece of piecesOf(path)) {
    shebang ??= /^#!.*\n/.exec(piece)?.[0] ?? '';
    const text = rest + piece;
    rest = text.slice(-(around.before + around.after));
    const passages = [...new Set(passagesIn(text))].filter((passage) => !kept.has(passage));
    if (hasSecret(passages.join('\n'))) for (const passage of passages.filter(hasSecret)) kept.add(passage);
    if (kept.size > passagesMax)
      throw new UsageError(
        `${path} has more than ${passagesMax} passwords, keys or tokens, which are too many to hide in logs and stored runs. If they are only test data, compress the file, and unpack it in the command that reads it.`,
      );
  }
  return (shebang ?? '') + [...kept].join('\n');
}

function* passagesIn(text: string): Generator<string> {
  let covered = 0;
  for (const { index } of text.matchAll(sign)) {
    if (index < covered) continue;
    const before = text.slice(Math.max(0, index - around.before), index).replace(/^.*\n/s, '');
    const [after = '', line = ''] = /^([^\n]*)\n?[^\n]*/.exec(text.slice(index, index + around.after)) ?? [];
    covered = index + Math.min(line.length, around.after / 2);
    yield before + after;
  }
}

/** It ends at the first piece that is binary. */
function* piecesOf(path: string): Generator<string> {
  const file = orElse(() => openSync(path, 'r'), null);
  if (file === null) return;
  try {
    const [buffer, decoder] = [Buffer.allocUnsafe(secretFileBytesMax), new StringDecoder()];
    for (let length = readSync(file, buffer); length > 0; length = readSync(file, buffer)) {
      if (buffer.subarray(0, length).includes(0)) return;
      yield decoder.write(buffer.subarray(0, length));
    }
  } finally {
    closeSync(file);
  }
}
