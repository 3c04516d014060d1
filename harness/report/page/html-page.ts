import { escapedXml } from '#foundation';
import { pageStyle } from './page-style.ts';

/** A complete page in one file, in the common report style. `title` is plain text, and `body` is a list of HTML parts. */
export function htmlPage(title: string, body: readonly string[]): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${escapedXml(title)}</title>
<style>${pageStyle}</style>
<body>
${body.join('\n')}
</body>
</html>
`;
}
