import { type Content, type Markup, markup } from '#foundation';
import { type Explained, explainedParts } from '../explained.ts';
import { sceneFigure } from '../scene/scene-svg.ts';

/** `linkTo` makes a link to the page of a run, or nothing if that is this page or is gone. */
export function explainedList(explained: Explained, linkTo: (directory: string, text: string) => Content): Markup {
  const { failingTwin, passingTwin, result } = explained.directories;
  const named = [
    [failingTwin, passingTwin === null ? 'The failing run, with its messages' : 'The failing run beside a passing run'],
    [passingTwin, 'The passing run'],
    [result === failingTwin ? null : result, 'The short run in a fresh cluster'],
  ] as const;
  const links = named.flatMap(([directory, text]) => {
    const link = directory === null ? null : linkTo(directory, text);
    return link === null ? [] : [markup`<dd>${link}</dd>`];
  });
  const parts = explainedParts(explained).map(
    ({ label, lines }) => markup`<dt>${label}</dt>${lines.map((line) => markup`<dd>${line}</dd>`)}`,
  );
  return markup`<dl class="explained">${parts}${links.length > 0 && markup`<dt>Runs</dt>${links}`}</dl>${explained.scene !== undefined && sceneFigure(explained.scene.shown)}`;
}
