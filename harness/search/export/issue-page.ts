import { architectureText, counted, firstErrorLine, maskedPrefix, shellQuoted } from '#foundation';
import { holdsText } from '#harness/plan';
import { type Cause, explainedParts, isTooLongToPrint, quoted, type RunResults, type Steps } from '#harness/report';
import { onPath, type SimulationRecord } from '#harness/stored';
import { archived } from './cleaners.ts';
import { type Content, otherFiles } from './contents.ts';
import { expectation } from './expectation.ts';
import { code, fenced, inline, list } from './markdown.ts';
import type { InputFile } from './project-files.ts';
import type { LeftOut } from './stage.ts';

/** How the cleaned copy of a simulated run has replayed. `reason` null: as the same run. */
export type Trial = Readonly<{ reason: string | null }>;

/** All texts are cleaned already. */
export type PageParts = Readonly<{
  /** The folder in the archive. */
  name: string;
  system: string;
  /** That of Ballotproof. */
  version: string;
  results: RunResults;
  cause: Cause;
  steps: Steps;
  /** Null: the run is not a result of `shrink`. */
  shrunk: Readonly<{ before: string; after: string; rate: string }> | null;
  /** Null: the nodes were real. */
  record: SimulationRecord | null;
  trial: Trial | null;
  /** A line of a log that seems to name the version of its program. */
  versionLine: string | null;
  images: readonly string[];
  /** What the clients do, for each workload. */
  workloads: readonly string[];
  /** The files that a replay needs and the archive lacks. */
  missing: readonly InputFile[];
  hasProject: boolean;
  secrets: readonly string[];
  contents: readonly Content[];
  leftOut: readonly LeftOut[];
}>;

const shownMax = { findings: 4, files: 8, leftOut: 8, logLines: 15 } as const;
const sentenceMax = 500;
const usualTool =
  /^(?:\/usr)?\/bin\/(?:(?:[bd]a)?sh|env|sed|[gm]?awk|grep|tr|cut|cat|head|mkdir|rm|cp|mv|sleep|readlink|(?:base|dir|u)name)$/;

/** The page for a tracker, in Markdown. Pure. */
export function issuePage(parts: PageParts): string {
  const { system, results, cause } = parts;
  const found = { invalid: 'found this', unknown: 'could not decide on this run', valid: 'found no violation' };
  const blocks = [
    `# ${inline(`${system}: ${quoted(cause.sentence, 200)}`)}`,
    `The fault-injection tester Ballotproof ${found[results.verdict]}. ${setting(parts)}`,
    ...outcome(parts),
    ...experiments(parts),
    ...steps(parts),
    ...versions(parts),
    ...repetition(parts),
    ...archive(parts),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function setting({ results: { plan }, record }: PageParts): string {
  const nodes = `${counted(plan.nodes.length, 'node')} (${inline(plan.nodes.join(', '))})`;
  return record === null
    ? `It ran ${nodes} in real time, and checked what their clients saw.`
    : `It ran the unchanged programs of ${nodes} with a simulated network, disk and clock, and checked what their clients saw.`;
}

function outcome({ results, cause }: PageParts): readonly string[] {
  const { verdict, findings, facts } = results;
  const sentences = findings.filter((one) => one.verdict === verdict).map(({ sentence }) => sentence);
  const details = [...new Set(sentences)].filter((sentence) => !sentence.endsWith(cause.sentence));
  const item = (heading: string, sentence: string): string => `${heading}: ${inline(quoted(sentence, sentenceMax))}`;
  const [exit] = facts.unexpectedExits;
  const tail = exit?.logTail.trimEnd().split('\n') ?? [];
  const from = firstErrorLine(tail);
  const lines = from < 0 ? tail.slice(-shownMax.logLines) : tail.slice(from, from + shownMax.logLines);
  return [
    `**Expected:** ${inline(expectation(results))}`,
    `**Seen:** ${inline(quoted(cause.sentence, sentenceMax))}`,
    list([
      ...cut(details, shownMax.findings, (sentence) => item('Check', sentence), 'run/summary.txt'),
      ...cause.errors.slice(0, shownMax.findings).map((sentence) => `Server: ${code(quoted(sentence, sentenceMax))}`),
    ]),
    ...(exit === undefined || lines.join('') === ''
      ? []
      : [`The log of ${inline(exit.node)} before it ended:`, fenced(lines.map((line) => line.slice(0, 200)))]),
  ];
}

function experiments({ results: { explanation } }: PageParts): readonly string[] {
  if (explanation === undefined) return [];
  const items = explainedParts(explanation).map(({ label, lines }) => `**${label}:** ${inline(lines.join(' '))}`);
  return [
    '## What experiments show',
    'The simulator repeats a run exactly, so it can change one step and keep all before it.',
    list(items),
  ];
}

function steps({ steps: { lines, omitted }, shrunk, results }: PageParts): readonly string[] {
  const size =
    shrunk !== null
      ? `The run was shrunk from ${inline(shrunk.before)} to ${inline(shrunk.after)}.`
      : results.verdict === 'invalid'
        ? `The run is not shrunk, so some steps may not matter. ${code(`npx ballotproof shrink ${archived.run}`)} removes those.`
        : '';
  const { races } = results.plan;
  const holds =
    races === undefined ? '' : ` The steps come with ${inline(holdsText(races))}, as a scheduler might cause them.`;
  const legend = lines.some((line) => line.startsWith('!')) ? ' A `!` marks the steps of the violation.' : '';
  return [
    '## Steps',
    `${size} The nodes start without data. Times count from the start of the run.${holds}${legend}`.trim(),
    lines.length === 0 ? '' : fenced(lines),
    omitted === null ? '' : `${omitted} \`run/summary.txt\` has all faults, and \`run/history.jsonl\` all operations.`,
  ];
}

function versions({ results, record, version, versionLine, images, workloads }: PageParts): readonly string[] {
  const { plan, facts, commit } = results;
  const slow = plan.linkDelayMs > 0 ? `, links ${plan.linkDelayMs} ms slower` : '';
  const machine = record === null ? '' : `, on Linux ${record.machine.kernel} with Node ${record.machine.node}`;
  return [
    '## Versions and settings',
    list([
      `System: ${inline(facts.system.title)}`,
      ...(versionLine === null ? [] : [`Its log says: ${code(versionLine)}`]),
      ...images.slice(0, shownMax.files).map((image) => `Image: ${code(image)}`),
      ...workloads.map((workload) => `Workload ${inline(workload)}`),
      `Run: ${inline(`environment ${plan.environment}${slow}, seed ${plan.seed}`)}`,
      `Ballotproof: ${inline(`${version}${commit === null ? '' : `; the run was made at its commit ${commit}`}${machine}`)}`,
    ]),
  ];
}

function repetition(parts: PageParts): readonly string[] {
  const { name, version, results, record, trial, shrunk, secrets } = parts;
  const named = Object.keys(record?.variables ?? {}).filter((one) => record?.variables[one]?.length === 3);
  const variables = [...secrets, ...named];
  const again = results.verdict === 'invalid' ? ', and exits with 1' : '';
  const isShort = results.plan.isEdited !== true && !isTooLongToPrint(results.reproduce);
  return [
    '## Repeat it',
    `You need ${record === null ? '' : `Linux on ${architectureText(record.architecture)}, `}Node 20 or newer, and the package file of Ballotproof, which the reporter has.`,
    ...needs(parts),
    variables.length === 0
      ? ''
      : `Set ${variables.map(code).join(', ')} in the environment. The archive has no values for them.`,
    fenced(
      [
        `tar -xzf ${shellQuoted(`${name}.tar.gz`)} && cd ${shellQuoted(name)}`,
        `npm install --prefix . /path/to/ballotproof-${version}.tgz`,
        `npx ballotproof replay ${archived.run}`,
      ],
      'sh',
    ),
    record === null
      ? `Real nodes do not repeat their timing, so this tries 5 times, and says how often the run failed.${shrunk === null ? '' : ` For the reporter it ${inline(shrunk.rate)}.`}`
      : [
          trial?.reason === null
            ? `With the same programs this prints \`${results.verdict.toUpperCase()}: the same run\`${again}. The export has tried that.`
            : `The export tried this, and did not get the same run: ${inline(quoted(trial?.reason ?? '', sentenceMax))}`,
          'With other builds it prints `not a repetition` and the verdict of a similar run. That may fail in the same way, or pass by chance.',
          ...(results.verdict === 'invalid'
            ? ['On another architecture it looks for the same failure with the local build.']
            : []),
        ].join(' '),
    ...(isShort
      ? [
          'This command makes a new run with the same options. Try it with other seeds too:',
          fenced([results.reproduce], 'sh'),
        ]
      : []),
  ];
}

/** The page has no room for libraries, and for the tools of shell scripts. */
function needs({ missing, record, hasProject }: PageParts): readonly string[] {
  const isOwn = (name: string): boolean => name.startsWith(`${archived.project}/`);
  const isProgram = (name: string): boolean =>
    name.startsWith(onPath) || (/\/s?bin\/[^/]+$|\.jar$/.test(name) && !usualTool.test(name));
  const own = missing.filter(({ name }) => isOwn(name) && !name.includes('/node_modules/'));
  const programs = missing.filter(({ name }) => !isOwn(name) && isProgram(name));
  const files = [...own, ...programs.filter(({ hash }, at) => programs.findIndex((one) => one.hash === hash) === at)];
  const line = ({ name, hash }: InputFile): string => {
    const isUnpacked = name.includes('/ballotproof/versions/');
    const place = name.startsWith(onPath)
      ? `${code(name.slice(onPath.length))}: put it on your \`PATH\``
      : isUnpacked
        ? `${code(name.replace(/.*\/ballotproof\/versions\//, ''))}: the replay downloads it`
        : `${code(name)}${isOwn(name) ? ': copy it there, in the unpacked folder' : name.startsWith('~') ? ': put it there, or on your `PATH`' : ''}`;
    return hash.startsWith(maskedPrefix) ? `${place}. It holds a secret.` : `${place}. SHA-256 ${code(hash)}`;
  };
  const unrecorded = hasProject
    ? `A run on real nodes records no programs, so these files and the scripts are as they were at the export. Put others that the definition needs into ${code(archived.project)}, or on your \`PATH\`.`
    : 'A run on real nodes records no programs. Install the version above.';
  return [
    files.length === 0 ? '' : 'The run also used these files, which are not in the archive:',
    list(cut(files, shownMax.files, line, 'run/simulation.json')),
    record === null ? unrecorded : '',
  ];
}

function archive({ contents, leftOut }: PageParts): readonly string[] {
  const item = ({ what, why }: LeftOut): string => `Left out: ${inline(what)}, because ${inline(why)}.`;
  return [
    '## In the archive',
    list([
      ...contents.map(
        ({ name, purpose }) => `${name === otherFiles ? name : name.split(', ').map(code).join(', ')}: ${purpose}`,
      ),
      ...cut(leftOut, shownMax.leftOut, item, null),
    ]),
    "The reporter's folders, user name, host name and secrets are replaced, for example by `~`, `[folder]` or `someone`.",
  ];
}

/** `file`: it has all items. */
function cut<Item>(
  items: readonly Item[],
  count: number,
  line: (item: Item) => string,
  file: string | null,
): readonly string[] {
  const more = items.length - count;
  return [
    ...items.slice(0, count).map(line),
    ...(more > 0 ? [`and ${more} more${file === null ? '' : `, in ${code(file)}`}`] : []),
  ];
}
