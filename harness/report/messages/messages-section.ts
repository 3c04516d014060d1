import { type Markup, markup } from '#foundation';
import type { PageMessages } from './page-messages.ts';

const switches = { heartbeat: 'Heartbeats', routine: 'Connections and probes', disk: 'Disks', log: 'Logs' } as const;

export function messagesSection({ notes, openAtMs }: PageMessages): Markup {
  const boxes = Object.entries(switches).map(
    ([kind, name]) =>
      markup`<label><input type="checkbox" id="msg-${kind}"${(kind === 'disk' || kind === 'log') && markup` checked`}>${name}</label>`,
  );
  return markup`<h2 id="messages">Messages</h2>
<div class="tools"><label>Lane <select id="msg-lane"><option value="">all</option></select></label><label>Find <input id="msg-text" type="search" placeholder="a value"></label>${boxes}<button id="msg-open" type="button">Go to ${(openAtMs / 1000).toFixed(2)} s</button><span id="msg-count" class="faint" aria-live="polite"></span></div>
<div id="msg-view" tabindex="0"><svg id="msg-head" height="24"></svg><button id="msg-earlier" type="button">Earlier</button><div id="msg-body"><div id="msg-rows"></div><svg id="msg-lines" aria-hidden="true"></svg></div><button id="msg-later" type="button">Later</button></div>
<pre id="msg-detail" aria-live="polite">Click a row to see its fields and bytes.</pre>
<p class="faint">Time runs down. An arrow ends where its message arrived. A dashed one was held or lost, and a cross marks one that no program got. Red rows are part of the violation. Log lines are up to 2 ms early. The same rows are in <a href="messages.txt">messages.txt</a>, and all packets in <a href="packets.pcapng">packets.pcapng</a>.</p>
${notes.map((note) => markup`<p class="faint">${note}</p>`)}`;
}
