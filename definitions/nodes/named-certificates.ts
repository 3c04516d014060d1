import { X509Certificate } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Validity } from '#harness/plan';

const textBytesMax = 2 ** 18;
/** A file with more certificates is a list of authorities, of which a run needs hardly any. */
const chainMax = 5;
/** A larger folder is not one of certificates. */
const filesPerFolderMax = 100;
const placeholder = /\$?\{[^{}\s]*\}|\*/;
const word = new RegExp(`(?:[\\w./@+-]|${placeholder.source})+`, 'g');
const key = /^ *\w+:/gm;
const pem = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;

/**
 * The certificates in the files that a definition names: in its text, in `settings`, or in a script or configuration that it names. A
 * placeholder in a file name stands for any text, and a folder for its files.
 */
export function namedCertificates(source: string, settings: readonly string[]): readonly Validity[] {
  const texts = new Map<string, string>();
  const listings = new Map<string, readonly string[]>();
  const list = (folder: string): readonly string[] => {
    if (!listings.has(folder)) listings.set(folder, filesIn(folder));
    return listings.get(folder) ?? [];
  };
  const follow = (text: string): readonly string[] =>
    [...new Set(text.replaceAll(key, '').match(word))]
      .flatMap((name) => filesNamed(resolve(dirname(source), name), name, list))
      .filter((path) => !texts.has(path) && texts.set(path, textOf(path)))
      .map((path) => texts.get(path) ?? '');
  const own = textOf(source);
  if (own !== '') for (const text of follow([own, ...settings].join(' '))) follow(text);
  return [own, ...texts.values()].flatMap(validitiesIn);
}

/** Gives the `namedCertificates` for the values of settings. */
export type CertificateFinder = (settings: readonly string[]) => readonly Validity[];

/** Reads the files only once for equal settings, because a hunt makes hundreds of plans. */
export function certificateFinder(source: string): CertificateFinder {
  const found = new Map<string, readonly Validity[]>();
  return (settings) => {
    const id = JSON.stringify(settings);
    const certificates = found.get(id) ?? namedCertificates(source, settings);
    found.set(id, certificates);
    return certificates;
  };
}

function filesNamed(path: string, name: string, list: typeof filesIn): readonly string[] {
  const parts = basename(path).split(placeholder);
  // Words such as "." and "{node}" would name every file.
  if (!/\w/.test(basename(name).split(placeholder).join(''))) return [];
  if (parts.length === 1) return [path, ...list(path).filter((file) => /\.(?:pem|ce?rt|cer)$/.test(file))];
  const pattern = new RegExp(`^${parts.map((part) => part.replaceAll(/\W/g, '\\$&')).join('.*')}$`);
  return list(dirname(path)).filter((file) => pattern.test(basename(file)));
}

function filesIn(folder: string): readonly string[] {
  try {
    // Most words are no folders, and an error for each would take long.
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
    const names = readdirSync(folder).toSorted();
    return names.length > filesPerFolderMax ? [] : names.map((name) => join(folder, name));
  } catch {
    return [];
  }
}

/** Empty unless it is a small text file. Files of the kernel have size 0, and reading some of them waits. */
function textOf(path: string): string {
  try {
    const status = statSync(path, { throwIfNoEntry: false });
    const isSmall = status?.isFile() === true && status.size > 0 && status.size <= textBytesMax;
    const text = isSmall ? readFileSync(path, 'latin1') : '';
    return text.includes('\0') ? '' : text;
  } catch {
    return ''; // the program that needs it will say so
  }
}

function validitiesIn(text: string): readonly Validity[] {
  const chain = text.match(pem) ?? [];
  return (chain.length > chainMax ? [] : chain).flatMap((block) => {
    try {
      const { validFrom, validTo } = new X509Certificate(block.replaceAll(/^ +/gm, ''));
      return [{ fromMs: Date.parse(validFrom), toMs: Date.parse(validTo) }];
    } catch {
      return [];
    }
  });
}
