/** Follows the reader's light or dark theme. No information depends on colour alone. */
export const pageStyle = `
:root{color-scheme:light dark;--ink:light-dark(#1b1f24,#e6e9ed);--faint:light-dark(#5f6b77,#98a3af);--line:light-dark(#e3e7eb,#2c333b);--paper:light-dark(#fff,#14181d);--card:light-dark(#f6f8fa,#1c2127);--ok:light-dark(#2f6fb3,#7fb4f0);--fail:light-dark(#98a1ab,#6f7a86);--info:light-dark(#c77700,#f0a840);--bad:light-dark(#b3261e,#ff8a80);--good:light-dark(#1a7f37,#6fcf86);--band:light-dark(rgba(179,38,30,.09),rgba(255,138,128,.13));--leader:light-dark(#b5d3f2,#2c4f78);--lane:light-dark(rgba(179,38,30,.32),rgba(255,138,128,.4))}
*{box-sizing:border-box}body{font:15px/1.5 system-ui,sans-serif;margin:0 auto;max-width:76rem;padding:1.2rem;background:var(--paper);color:var(--ink)}
h1{font-size:1.35rem;line-height:1.35;margin:0 0 .3rem;overflow-wrap:anywhere}h2{font-size:1.05rem;margin:2rem 0 .5rem}
.verdict{border-left:.4rem solid var(--info);padding:.2rem 0 .2rem 1rem}.verdict.valid{border-color:var(--good)}.verdict.invalid{border-color:var(--bad)}
.verdict strong{letter-spacing:.04em}.valid strong{color:var(--good)}.invalid strong{color:var(--bad)}.unknown strong{color:var(--info)}
p,li{overflow-wrap:anywhere;max-width:60rem}.faint{color:var(--faint)}
.command{display:flex;gap:.6rem;align-items:flex-start;background:var(--card);border-radius:6px;padding:.6rem .8rem}
code{font:13px/1.5 ui-monospace,monospace;overflow-wrap:anywhere;flex:1}
button,select,input{font:inherit;color:inherit;background:var(--card);border:1px solid var(--line);border-radius:6px;padding:.15rem .6rem}
:focus-visible{outline:2px solid var(--ok);outline-offset:1px}
.tools{display:flex;flex-wrap:wrap;gap:.5rem;margin:.6rem 0}.tools label{display:flex;gap:.3rem;align-items:center}.tools input{width:9rem}
#frame{position:relative}#chart{width:100%;display:block;touch-action:pan-y}
#tip{position:absolute;pointer-events:none;white-space:pre-wrap;max-width:24rem;background:var(--card);border:1px solid var(--line);border-radius:6px;padding:.4rem .6rem;font-size:13px;overflow-wrap:anywhere}
.scroll{overflow-x:auto}table{border-collapse:collapse;font-size:.88rem}caption{text-align:left;font-weight:600}
th{white-space:nowrap}th,td{text-align:left;padding:.25rem .9rem .25rem 0;border-bottom:1px solid var(--line);vertical-align:top}td{overflow-wrap:break-word;max-width:26rem}
#list{max-height:24rem;overflow:auto}.blamed td{color:var(--bad);font-weight:600}.paper-only{display:none}
#log{max-height:30rem;overflow:auto;border:1px solid var(--line);border-radius:6px;padding:0 .5rem}#log table{width:100%}#log button{margin:.4rem 0}#log th{position:sticky;top:0;background:var(--paper)}
#log td{font:12px/1.45 ui-monospace,monospace;white-space:nowrap;padding-block:.1rem}#log td:last-child{white-space:pre-wrap;overflow-wrap:anywhere;max-width:none;width:100%;min-width:16rem}
#log tbody tr:not(.log-line) td{font:600 13px/1.45 system-ui,sans-serif;background:var(--card)}.log-gap{color:var(--faint)}.log-fault{color:var(--info)}.log-leader{color:var(--ok)}.log-violation,.log-crash{color:var(--bad)}
[hidden]{display:none!important}
@media (max-width:480px){body{padding:.7rem;font-size:14px}.tools input{width:6rem}}
@media print{.scroll svg{max-width:100%;height:auto}body{max-width:none;padding:0}#interactive,.tools,button{display:none!important}.paper-only{display:block}.scroll,#list{overflow:visible;max-height:none}}`;
