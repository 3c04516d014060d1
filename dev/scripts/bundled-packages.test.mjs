import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { billOfMaterials, bundledPackages, licenseTexts } from './bundled-packages.mjs';
import { projectRoot } from './run-program.mjs';

const folders = ['split-ca', '@bufbuild/protobuf', 'split-ca'].map((name) => join(projectRoot, 'node_modules', name));

test('packages without a license file get the terms of each license that they name', () => {
  expect(licenseTexts(bundledPackages(folders))).toMatch(
    /Buf Technologies.*Grant of Patent License.*Google.*\nRedistribution and use.*split-ca.*Permission to use/s,
  );
});

test('the bill of materials has each package once, in the order of their URLs', () => {
  const { components } = JSON.parse(billOfMaterials({ name: 'own', version: '1.0.0' }, bundledPackages(folders)));
  expect(components.map(({ purl }) => purl)).toEqual(['pkg:npm/%40bufbuild/protobuf@2.17.0', 'pkg:npm/split-ca@1.0.1']);
});

test('a package without a license text is refused', () => {
  const folder = mkdtempSync(join(tmpdir(), 'bundled-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'package.json'), '{ "name": "bare", "version": "1.0.0", "license": "MIT" }');
  expect(() => bundledPackages([folder])).toThrow('bare@1.0.0 has no license text');
});
