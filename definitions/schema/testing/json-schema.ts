import * as z from 'zod/mini';
import type { is } from '#harness/plan';

/** A part of a JSON Schema, with the notes of harness/plan/yaml/schema-values.ts. */
export type Part = Readonly<{
  type?: string | string[];
  enum?: readonly string[];
  anyOf?: readonly Part[];
  items?: Part;
  properties?: Readonly<Record<string, Part>>;
  additionalProperties?: Part | false;
  propertyNames?: Part;
  pattern?: string;
  required?: readonly string[];
  summary?: string;
  rules?: readonly string[];
  description?: string;
  tsType?: string;
  label?: string;
  isList?: boolean;
  isOnlyInModules?: boolean;
}>;

/** What `schema` accepts, with all notes. */
export function partOf(schema: is.Schema): Part {
  return z.toJSONSchema(schema, { target: 'draft-7', io: 'input', unrepresentable: 'any' }) as Part;
}

/** The text of a published JSON Schema. `isYaml`: objects may have merge keys, and keys that hold anchors. */
export function publishedSchema(root: object, { isYaml }: Readonly<{ isYaml: boolean }>): string {
  const publish = (_key: string, value: unknown): unknown => {
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
    const { summary: _, rules: _rules, tsType: _type, label: _label, isList: _isList, anyOf, ...part } = value as Part;
    // Ajv in strict mode refuses a list of types.
    if (Array.isArray(part.type)) return { ...part, type: undefined, anyOf: part.type.map((type) => ({ type })) };
    const forms = anyOf?.filter(({ isOnlyInModules }) => isOnlyInModules !== true);
    return { ...(isYaml && part.type === 'object' ? withYamlKeys(part) : part), anyOf: forms };
  };
  return JSON.stringify(root, publish, 2);
}

/** A validator may get the file before its merge keys are resolved. Then a required key may come from `<<`. */
function withYamlKeys({ required, propertyNames, ...part }: Part): object {
  const names = propertyNames?.pattern;
  return {
    ...part,
    ...(names !== undefined && names !== '^' && { propertyNames: { pattern: `${names}|^<<$` } }),
    patternProperties: { [part.additionalProperties === false ? String.raw`^(x-|\.|<<$)` : '^<<$']: true },
    ...(required !== undefined && { if: { required: ['<<'] }, else: { required } }),
  };
}
