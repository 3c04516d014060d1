import { type Markup, markup } from '#foundation';
import type { PageMessages } from './page-messages.ts';

export const messagesStyle = `
#msg-view{max-height:38rem;overflow:auto;border:1px solid var(--line);border-radius:6px}#msg-body{position:relative;width:max-content;min-width:100%}#msg-view button{margin:.4rem;position:sticky;left:.4rem}
#msg-head{position:sticky;top:0;z-index:1;display:block;background:var(--paper)}#msg-lines{position:absolute;top:0;left:0;pointer-events:none}
#msg-view text{font:600 12px system-ui,sans-serif;fill:var(--ink);text-anchor:middle}#msg-lines *{stroke:currentColor;fill:currentColor}#msg-lines .lane{color:var(--line)}
.msg-row{height:20px;font:12px/20px ui-monospace,monospace;white-space:pre;cursor:pointer;padding-right:1rem}.msg-row span:first-child{display:inline-block;padding-left:.4rem;color:var(--faint)}
.msg-row:hover,.msg-row[aria-current]{background:var(--card)}.msg-row i{font-style:normal;color:var(--faint)}
.msg-message{color:var(--ink)}line.msg-message,path.msg-message,.msg-operation{color:var(--ok)}.msg-heartbeat,.msg-routine,.msg-log,.msg-folded{color:var(--faint)}.msg-disk{color:var(--good)}
.msg-fault{color:var(--info);font-weight:600}#msg-view .msg-trouble{color:var(--info)}line.msg-trouble{stroke-dasharray:4 3}#msg-view .msg-blamed{color:var(--bad);font-weight:600;stroke-width:2}
#msg-detail{font:12px/1.45 ui-monospace,monospace;white-space:pre-wrap;overflow-wrap:anywhere;background:var(--card);border-radius:6px;padding:.6rem .8rem;max-height:18rem;overflow:auto}`;

const switches = { heartbeat: 'Heartbeats', routine: 'Connections and probes', disk: 'Disks', log: 'Logs' } as const;

export function messagesSection({ notes, openAtMs }: PageMessages): Markup {
  const boxes = Object.entries(switches).map(
    ([kind, name]) =>
      markup`<label><input type="checkbox" style="width:auto" id="msg-${kind}"${(kind === 'disk' || kind === 'log') && markup` checked`}>${name}</label>`,
  );
  return markup`<h2 id="messages">Messages</h2>
<div class="tools"><label>Node <select id="msg-lane"><option value="">all</option></select></label><label>Find <input id="msg-text" type="search" placeholder="a value"></label>${boxes}<button id="msg-open" type="button">Go to ${(openAtMs / 1000).toFixed(2)} s</button><span id="msg-count" class="faint" aria-live="polite"></span></div>
<div id="msg-view" tabindex="0"><svg id="msg-head" height="24"></svg><button id="msg-earlier" type="button">Earlier</button><div id="msg-body"><div id="msg-rows"></div><svg id="msg-lines" aria-hidden="true"></svg></div><button id="msg-later" type="button">Later</button></div>
<pre id="msg-detail" aria-live="polite">Click a row to see its bytes.</pre>
<p class="faint">Time runs down. An arrow ends where its message arrived. A dashed one was held or lost, and a cross marks one that no program got. Red rows are part of the violation. Log lines are up to 2 ms early. The same rows are in <a href="messages.txt">messages.txt</a>, and all packets in <a href="packets.pcapng">packets.pcapng</a>.</p>
${notes.map((note) => markup`<p class="faint">${note}</p>`)}`;
}
