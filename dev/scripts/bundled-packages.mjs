import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from './run-program.mjs';

/** The npm packages in these folders, each version once, in a fixed order. @throws if one lacks its license */
export function bundledPackages(folders) {
  const byUrl = new Map(Array.from(folders, readPackage).map((one) => [one.purl, one]));
  return [...byUrl.values()].toSorted((one, other) => (one.purl < other.purl ? -1 : 1));
}

export function licenseTexts(packages) {
  return packages
    .map(({ name, version, license, text }) => `${name} ${version} (${license})\n\n${text}\n`)
    .join(`\n${'-'.repeat(80)}\n\n`);
}

/** The packages in the format CycloneDX. It has no time and no serial number, so each build gives the same bytes. */
export function billOfMaterials(manifest, packages) {
  const bill = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: { component: { type: 'application', name: manifest.name, version: manifest.version } },
    components: packages.map(({ name, version, license, purl }) => ({
      type: 'library',
      'bom-ref': purl,
      name,
      version,
      purl,
      licenses: [{ expression: license }],
    })),
  };
  return `${JSON.stringify(bill, null, 2)}\n`;
}

/** These packages name their licenses, but have no license file. The standard terms come from other packages. */
const missingTexts = {
  '@bufbuild/protobuf@2.17.0': () => [
    excerpt('@bufbuild/protobuf/dist/esm/index.js', /Copyright.*/),
    excerpt('dockerode/LICENSE', /Apache License.*END OF TERMS AND CONDITIONS/s),
    excerpt('@bufbuild/protobuf/dist/esm/wire/varint.js', /Copyright.*the above license\./s),
  ],
  'split-ca@1.0.1': () => [
    'The author is Charles Bushong. The package has no copyright notice. It names the ISC License, which has these terms:',
    excerpt('yaml/LICENSE', /Permission to use.*/s),
  ],
};

function readPackage(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const id = `${name}@${version}`;
  const textsOf = (pattern) =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .toSorted()
      .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  const texts = missingTexts[id]?.() ?? textsOf(/^licen[cs]e/i);
  if (typeof license !== 'string') throw new Error(`${id} names no license, so it cannot be bundled.`);
  if (texts.join('') === '') throw new Error(`${id} has no license text. Add it to dev/scripts/bundled-packages.mjs.`);
  const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
  return { name, version, license, purl, text: [...texts, ...textsOf(/^notice/i)].join('\n\n') };
}

/** A part of an installed file, without the marks of comments. */
function excerpt(file, pattern) {
  const [text] = pattern.exec(readFileSync(join(projectRoot, 'node_modules', file), 'utf8')) ?? [];
  if (text === undefined) throw new Error(`node_modules/${file} lacks the license text ${pattern}.`);
  return text.replaceAll(/^\/\/ ?/gm, '').trim();
}
