import { type AnswerPart, type Content, markup } from '#foundation';
import { traitsOf } from '#harness/plan';
import type { Certificate } from './certificate.ts';
import type { TestedBuild, TestedIdentity } from './tested-identity.ts';

/** As `docker images` shows an id. */
const idLength = 12;

export const changedBuildSentence =
  'The files of your system were changed during the tests, so the runs may have had different builds. Certify it again.';

/** The system and its build in a few words, such as `my-kv (image 3f9a1c07b2de)`. Pure. */
export function systemWords({ name, definition, builds, ballotproof }: TestedIdentity): string {
  if (definition === null) return `the built-in node (Ballotproof ${ballotproof.version})`;
  const [build] = builds.toSorted((one, other) => other.imageIds.length - one.imageIds.length);
  const [id, ...otherIds] = build?.imageIds ?? [];
  const ofFiles = build?.build === undefined ? [] : [`build ${build.build}`];
  const parts = [
    ...(build?.version === undefined ? [] : [`version ${build.version}`]),
    ...(id === undefined || otherIds.length > 0 ? ofFiles : [`image ${shortId(id)}`]),
  ];
  return parts.length === 0 ? name : `${name} (${parts.join(', ')})`;
}

/** The line of the screen. Without runs there is no build to name. */
export function identityPart({ identity }: Pick<Certificate, 'identity'>): AnswerPart {
  if (identity === null || identity.builds.length === 0) return { items: [] };
  const where = new Intl.ListFormat('en-GB').format(identity.builds.map((one) => traitsOf(one.environment).where));
  return { label: 'System', items: [`${systemWords(identity)}, tested ${where}.`], isNeverCut: true };
}

/** The head of the page, below the answer. */
export function identityList(
  certificate: Pick<Certificate, 'identity' | 'today' | 'candidate' | 'change' | 'startedAt'>,
): Content {
  const { identity, today, candidate, change, startedAt } = certificate;
  const from = `${today}${change?.isTodayAssumed === true ? ' (assumed)' : ''}`;
  const time = `${startedAt.slice(0, 10)} ${startedAt.slice(11, 16)} UTC`;
  const entries: readonly (readonly [string, Content])[] = [
    ...(identity === null ? [] : systemEntries(identity)),
    ['Quorums', today === candidate ? candidate : `from ${from} to ${candidate}`],
    ['Examined', identity === null ? time : `${time}, by Ballotproof ${ownVersion(identity)}`],
  ];
  return markup`<dl class="identity">${entries.map(([term, value]) => markup`<dt>${term}</dt><dd>${value}</dd>`)}</dl>`;
}

function systemEntries(identity: TestedIdentity): readonly (readonly [string, Content])[] {
  const { name, definition, builds, settings } = identity;
  const ofSettings = Object.entries(settings).map(([key, value]) => markup`<code>${key}=${value}</code>`);
  const ofDefinition = definition !== name && markup`, defined in <code>${definition}</code>`;
  return [
    ['System', definition === null ? 'the built-in node of Ballotproof' : markup`${name}${ofDefinition}`],
    ['Tested', builds.length === 0 ? 'No nodes ran.' : builds.map((one) => markup`<div>${buildText(one)}</div>`)],
    ['Settings', ofSettings.length === 0 ? 'none' : ofSettings],
  ];
}

function buildText({ environment, version, image, imageIds, build, commit }: TestedBuild): string {
  const known = { version, image, 'image id': imageIds.map(shortId).join(' and ') || undefined, build, commit };
  const parts = Object.entries(known).flatMap(([name, value]) => (value === undefined ? [] : `${name} ${value}`));
  return `${traitsOf(environment).where}${parts.length === 0 ? '' : `: ${parts.join(', ')}`}`;
}

function ownVersion({ ballotproof: { version, commit } }: TestedIdentity): string {
  return commit === null ? version : `${version} (commit ${commit})`;
}

function shortId(id: string): string {
  return id.replace(/^.*sha256:/, '').slice(0, idLength);
}
