import { type Content, markup } from '#foundation';
import { traitsOf } from '#harness/plan';
import { zonesText } from '#quorums/report';
import type { SettingLatency } from '../measure/compared-latency.ts';
import type { Certificate } from './certificate.ts';
import { crashesTable } from './crashes-text.ts';
import { gainSentences, msText } from './gain-text.ts';
import { pageTable } from './page-table.ts';
import type { RunLink } from './run-links.ts';

/** What the change does to the latency of writes, and to the crashes and zones whose loss they survive. */
export function gainSection(certificate: Certificate, link: RunLink): Content {
  const { crashes, phases, zones } = certificate;
  const sentences = gainSentences(certificate);
  const [head = [], ...rows] = crashesTable(crashes);
  const [, zonesHeading = '', ...zoneLines] = zonesText(zones);
  return markup`<h2>What you gain and lose</h2>
${sentences.length > 0 && markup`<p><strong>Gain: ${sentences.join(' ')}</strong></p>`}
${latencyTable(certificate)}
${latencyRuns(certificate, link)}
${pageTable(head, rows)}
<p class="faint">Promised: calculated from the quorums. Measured: nodes of a healthy cluster were killed at once. ${phases?.sentences.join(' ') ?? ''}</p>
${zones !== null && markup`<h3>${zonesHeading}</h3><pre class="scroll">${zoneLines.map((line) => line.slice(2)).join('\n')}</pre>`}`;
}

function latencyTable({ gain, delaysFrom, environment }: Certificate): Content {
  if (gain === null || gain.outcome === 'unmeasured') return null;
  const { today, candidate } = gain;
  const nodes = candidate.clients.map(({ node }) => node);
  const row = (name: string, { medianMs, lowMs, highMs, leader, clients }: SettingLatency): readonly Content[] => [
    name,
    markup`<strong>${msText(medianMs)}</strong>`,
    `${msText(lowMs)}–${msText(highMs)}`,
    leader ?? '',
    ...nodes.map((wanted) => clients.flatMap(({ node, medianMs: ms }) => (node === wanted ? msText(ms) : []))),
  ];
  const head = ['Write in ms', 'median', 'middle half', 'leader', ...nodes.map((node) => `at ${node}`)];
  return markup`${pageTable(head, [row('today', today), row('new', candidate)])}
<p class="faint">Measured ${environment === null ? '' : `${traitsOf(environment).where}, `}with all nodes up and one write at a time. The median is that of the nodes with clients. Messages between the nodes had the delays of <code>${delaysFrom}</code>. Requests of the clients had none, also after a redirect.</p>`;
}

function latencyRuns({ gain }: Certificate, link: RunLink): Content {
  const runs = (gain?.runs ?? []).map(
    ({ setting, directory, violation }) =>
      markup`${link(directory, setting === 'today' ? "today's quorums" : 'new quorums')}${violation !== undefined && ` (${violation})`}`,
  );
  return runs.length > 0 && markup`<p class="faint runs">Clusters: ${runs}</p>`;
}
