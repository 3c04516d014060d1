export type { Fields } from './yaml-value.ts';
export { YamlValue } from './yaml-value.ts';
