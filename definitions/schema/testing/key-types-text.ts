import { is } from '#harness/plan';
import { dataKeys } from '../data-keys.ts';
import { roleData } from '../role-keys.ts';
import { yamlKeys } from '../yaml-keys.ts';
import { type Part, partOf } from './json-schema.ts';

/** The text of ../key-types.ts, before it is formatted. Users get these types with their doc comments, and without zod. */
export function keyTypesText(): string {
  const yaml = partOf(is.fields(yamlKeys));
  return `// Generated from data-keys.ts and yaml-keys.ts by "npm run docs:generate". Do not edit.

/** The keys of a definition whose values are plain data. */
export type DefinitionData = ${typeOf(partOf(is.fields(dataKeys)), true)};

/** The keys of a role whose values are plain data. */
export type RoleData = ${typeOf(partOf(is.fields(roleData)), true)};

/** A definition file as its schema reads it. */
export type YamlDefinition = DefinitionData & ${typeOf(yaml, false)};

/** An HTTP request as one line, or with its own headers. */
export type YamlRequest = ${unionOf(yaml.properties?.['register']?.properties?.['read']?.anyOf ?? [], false)};

/** A question to one node: a request, a command, or an operation of the client program. */
export type YamlProbe = ${unionOf(yaml.properties?.['ready']?.anyOf ?? [], false)};
`;
}

function typeOf(part: Part, hasDocs: boolean): string {
  const { tsType, anyOf = [], items, properties, additionalProperties, required = [] } = part;
  if (part.enum !== undefined) return part.enum.map((word) => `'${word}'`).join(' | ');
  if (tsType !== undefined) return [...anyOf.flatMap(keywordsOf(tsType)), tsType].join(' | ');
  // An item may be any string, because TypeScript widens a list of words in a variable to that.
  if (items !== undefined) return `readonly (${items.enum === undefined ? typeOf(items, hasDocs) : 'string'})[]`;
  if (anyOf.length > 0) return unionOf(part.isList === true ? anyOf.slice(0, 1) : anyOf, hasDocs);
  if (properties === undefined) return `Readonly<Record<string, ${typeOf(additionalProperties || {}, hasDocs)}>>`;
  const lines = Object.entries(properties).map(
    ([key, value]) =>
      `${hasDocs ? docComment(value.description ?? '') : ''}${key}${required.includes(key) ? '' : '?'}: ${typeOf(value, hasDocs)};`,
  );
  return `Readonly<{ ${lines.join(' ')} }>`;
}

/** The words that a number may be replaced by. */
function keywordsOf(tsType: string): (form: Part) => readonly string[] {
  return (form) => (tsType === 'number' ? (form.enum ?? []).map((word) => `'${word}'`) : []);
}

function unionOf(forms: readonly Part[], hasDocs: boolean): string {
  return forms.map((form) => typeOf(form, hasDocs)).join(' | ');
}

function docComment(text: string): string {
  const lines = text.match(/\S.{0,129}(?=\s|$)/g) ?? [];
  return lines.length === 1 ? `\n/** ${text} */\n` : `\n/**\n${lines.map((line) => ` * ${line}\n`).join('')} */\n`;
}
