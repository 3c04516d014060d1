/**
 * Reads the YAML files of definitions and suites.
 *
 * Entry point: yaml-file.ts.
 *
 * Invariant: every error names the file and the line.
 */

export { warnOnce } from './adapters/warn-once.ts';
export { checked, keyName, type Problem } from './schema-problems.ts';
export * as is from './schema-values.ts';
export { textIn, YamlValue } from './yaml-value.ts';
