import { parseDocument, visit } from 'yaml';

/** Parses the output of `docker compose config`. Texts are what the containers get: `$$` becomes `$`. */
export function parsedConfig(text: string): unknown {
  const document = parseDocument(text);
  visit(document, {
    Scalar(key, scalar) {
      const { value, source } = scalar;
      // Compose 1 prints YAML 1.1, in which texts such as 1e3 and 089 need no quotes.
      if (typeof value === 'number' && String(value) !== source) scalar.value = source;
      else if (typeof value === 'string' && key !== 'key') scalar.value = value.split('$$').join('$');
    },
  });
  return document.toJS({ maxAliasCount: -1 });
}

/** JSON allows these characters in a text, but YAML refuses them or reads them as line breaks. */
const notInYaml = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

/** A Compose file as JSON, in which every text has quotes, and nothing is taken for a variable. */
export function composeText(file: unknown): string {
  const text = JSON.stringify(file, (_key, value: unknown) =>
    typeof value === 'string' ? value.split('$').join('$$') : value,
  );
  return text.replaceAll(notInYaml, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
