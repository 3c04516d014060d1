/** The style of the pages that explain a violation. It follows the reader's light or dark theme. */
export const pageStyle = `
:root{color-scheme:light dark}
body{font:15px/1.5 system-ui,sans-serif;margin:2rem auto;max-width:72rem;padding:0 1.5rem;background:Canvas;color:CanvasText}
h1{font-size:1.4rem;margin:0 0 .5rem}section+section{margin-top:4rem}.lead{font-size:1.1rem}
.scroll{overflow-x:auto;margin:1rem 0}.legend{color:GrayText;font-size:.85rem;max-width:60rem}
fieldset{border:1px solid GrayText;border-radius:6px;margin:1rem 0}fieldset label{display:block;cursor:pointer}
table{border-collapse:collapse;margin:1.5rem 0;font-size:.9rem}caption{text-align:left;font-weight:600;padding:.3rem 0}
th,td{text-align:left;padding:.25rem .8rem .25rem 0;border-bottom:1px solid color-mix(in srgb,CanvasText 20%,transparent);vertical-align:top}
.wrong td{color:light-dark(#b3261e,#ff8a80)}code{white-space:pre-wrap;word-break:break-word}
@media print{body{margin:0;max-width:none}fieldset{display:none}.scroll{overflow:visible}svg{max-width:100%;height:auto}}`;
