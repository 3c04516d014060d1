import { expect, test } from 'vitest';
import { drawingStyle, lightColour, styleOf } from './style.ts';

const palette = styleOf('palette');
const rules = styleOf('page', 'run', 'run-messages', 'explanation', 'certificate', 'timeline', 'overview', 'messages');

const namesIn = (css: string, pattern: RegExp): readonly string[] => [...new Set(css.match(pattern))].toSorted();

test('all rules take their colours from the palette', () => {
  expect(rules).not.toMatch(/#[0-9a-f]{3,8}\b|rgba?\(|hsla?\(/);
  // The variables in `content` are the headings of a table.
  const used = namesIn(rules, /(?<!content: var\()--[\w-]+/g);
  expect(namesIn(palette, /--[\w-]+/g)).toEqual(expect.arrayContaining([...used]));
});

test('the dark theme has every colour of the light one', () => {
  const [light = '', dark = ''] = palette.split('@media');
  expect(namesIn(dark, /--[\w-]+/g)).toEqual(namesIn(light, /--[\w-]+/g));
  expect(light).toContain(`--grid: ${lightColour('grid')};`);
});

test.each(['timeline', 'overview', 'messages'] as const)(
  'the style of the drawing %s fits into XML and into any page',
  (name) => {
    const css = drawingStyle(name).text.slice('<style>'.length, -'</style>'.length);
    expect(css).not.toMatch(/[<&]|\/\*/);
    expect(palette.slice(0, palette.indexOf('{'))).toContain(`.${name}`);
    expect(
      styleOf(name)
        .split('\n')
        .filter((rule) => !rule.startsWith(`.${name} `)),
    ).toEqual([]);
  },
);
