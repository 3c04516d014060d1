export { checked, keyName, type Problem } from './schema-problems.ts';
export * as is from './schema-values.ts';
export { YamlValue } from './yaml-value.ts';
