import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { chromium, type Page } from 'playwright-core';

// `npm run docs:pictures [-- FOLDER]`: hunts in the tutorial's store, shrinks the run, and takes the pictures of the manual from the pages. That takes a few
// minutes. With a FOLDER, the runs are kept there, and the next call uses them again.

type Picture = Readonly<{
  file: string;
  page: string;
  /** The parts of the page that the picture shows; it leaves out the others. */
  parts: string;
  /** Rules of CSS that make it compact. */
  style?: string;
  /** Default: 900. */
  widthPx?: number;
}>;

const root = join(import.meta.dirname, '../..');
const hunt =
  'hunt --system ./cached-kv.yaml --environment sim --nemesis partition --nemesis-interval 4 --rate 20 --seed 1 --time-limit 1h --workers 1';

const kept = process.argv[2];
const folder = kept === undefined ? mkdtempSync(join(tmpdir(), 'ballotproof-pictures-')) : resolve(kept);
cpSync(join(root, 'examples/systems'), folder, { recursive: true, force: false });
await runUnless('store/hunts', hunt);
await runUnless('store/shrunk', 'shrink store/latest --time-limit 1h --workers 1');

const twins = join(oldest('store/tries/*/*/twins.json'), '../report.html');
const pictures: readonly Picture[] = [
  {
    file: 'docs/pictures/hunt.png',
    page: oldest('store/hunts/*/hunt.html'),
    parts: 'header, h2:has(+ .finding), .finding',
  },
  {
    file: 'docs/pictures/twins.png',
    page: twins,
    parts: 'header, h2:has(+ .explained), .explained, #twins, #twins + p, .twins',
    style: `.explained :is(dt:last-of-type, dd:has(a)), .twins > :is(p, details) { display: none }
      h1 { font-size: 1.2rem } h2 { margin-top: 1rem } p { margin: 0.3rem 0; max-width: none }`,
    widthPx: 1200,
  },
  {
    file: 'docs/pictures/diagram.png',
    page: twins,
    parts: '#messages, #messages + .tools, #msg-view',
    style: 'h2 { margin-top: 0 }',
  },
  {
    file: 'docs/report.png',
    page: join(oldest('store/tries/*/*/shrink.json'), '../report.html'),
    parts: 'header, .command, h2:has(+ .explained), .explained, h2:has(+ .scroll > svg), h2 + .scroll:has(> svg)',
    style: '#plot + * { display: none !important }',
  },
];

const { stdout: executablePath } = await execa('sh', ['-c', 'command -v chromium || command -v chromium-browser']);
await using browser = await chromium.launch({
  executablePath,
  args: ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'],
});
mkdirSync(join(root, 'docs/pictures'), { recursive: true });
for (const picture of pictures)
  await take(await browser.newPage({ viewport: { width: picture.widthPx ?? 900, height: 900 } }), picture);
if (kept === undefined) rmSync(folder, { recursive: true });

async function runUnless(result: string, command: string): Promise<void> {
  if (existsSync(join(folder, result))) return;
  const argv = [join(root, 'bin/ballotproof.mjs'), ...command.split(' ')];
  const { exitCode } = await execa(process.execPath, argv, { cwd: folder, stdio: 'inherit', reject: false });
  if (exitCode !== 1) throw new Error(`"${command}" found no violation.`);
}

/** The names of runs begin with their time. */
function oldest(pattern: string): string {
  const [file] = globSync(pattern, { cwd: folder }).toSorted();
  if (file === undefined) throw new Error(`${folder} has no ${pattern}.`);
  return join(folder, file);
}

async function take(tab: Page, { file, page, parts, style = '' }: Picture): Promise<void> {
  tab.setDefaultTimeout(300_000);
  await tab.goto(pathToFileURL(page).href);
  await tab.addStyleTag({ content: `${shownOnly(parts)} ${style}` });
  // Paths are shown as seen from the project.
  await tab.locator('code').evaluateAll(
    (codes, prefix) => {
      for (const code of codes) code.textContent = code.textContent.replaceAll(prefix, '').replace(/ # at .*/, '');
    },
    `${realpathSync(folder)}/`,
  );
  const text = await tab.locator('body').innerText();
  const path = [folder, root].find((each) => text.includes(each));
  if (path !== undefined) throw new Error(`${file} would show the path ${path}.`);
  await tab.locator('body').screenshot({ path: join(root, file) });
  console.log(file);
}

function shownOnly(parts: string): string {
  return `body { margin: 0; padding: 1rem 1.2rem } body > :not(${parts}) { display: none }`;
}
