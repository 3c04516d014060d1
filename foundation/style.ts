import { invariant } from './invariant.ts';
import { type Markup, markup, trusted } from './markup.ts';
import { styleFile } from './style-file.ts';

/** The sections of style.css for drawings. Each is named after the class of the `svg` element. */
type DrawingSection = 'timeline' | 'overview' | 'scene' | 'messages';

/** The sections of style.css. */
export type StyleSection =
  | 'palette'
  | 'page'
  | 'run'
  | 'run-messages'
  | 'hunt'
  | 'explained'
  | 'explanation'
  | 'certificate'
  | DrawingSection;

let sections: ReadonlyMap<string, string> | undefined;

/** The CSS of these sections of style.css, with one rule a line. */
export function styleOf(...names: readonly StyleSection[]): string {
  return names.map(section).join('\n');
}

/** The `style` element of a drawing, with the palette. */
export function drawingStyle(name: DrawingSection): Markup {
  return markup`<style>${trusted(styleOf('palette', name))}</style>`;
}

/** A colour of the light palette, for a drawing that looks the same in every theme and needs no CSS. */
export function lightColour(name: 'box' | 'grid' | 'fail'): string {
  const [, colour] = new RegExp(`--${name}: ([^;]+);`).exec(section('palette')) ?? [];
  invariant(colour !== undefined, `style.css has no colour ${name}`);
  return colour;
}

function section(name: StyleSection): string {
  sections ??= sectionsIn(styleFile());
  const css = sections.get(name);
  invariant(css !== undefined, `style.css has no section ${name}`);
  return css;
}

function sectionsIn(file: string): ReadonlyMap<string, string> {
  const found = file.matchAll(/\/\* == ([\w-]+) == \*\/(.*?)(?=\/\* == |$)/gs);
  return new Map(Array.from(found, ([, name = '', css = '']) => [name, compact(css)]));
}

function compact(css: string): string {
  const withoutComments = css.replaceAll(/\/\*.*?\*\//gs, '');
  return withoutComments.replaceAll(/\s+/g, ' ').replaceAll('} ', '}\n').trim();
}
