import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  type AnswerPart,
  type Content,
  commandOn,
  errorLine,
  markup,
  shellQuoted,
  toCopy,
  visibleText,
} from '#foundation';
import type { TestedSystem } from '#harness/plan';
import { type Explained, explainedList, explanationParts, sceneSvg } from '#harness/report';
import { runAndReport, type TestRunner } from '#harness/run';
import { explainScene, SideFailures, sideFailureLines, storedFailure, writeSceneTest } from '#harness/search';
import { readPlan, runFiles, storeText } from '#harness/stored';
import type { Trial } from './certificate.ts';

/** The scene behind `DO NOT`. `diagram`, `testFile`: files beside the page. There is no test file if the scene did not fail again. */
export type ConvictingScene = Readonly<{ explanation: Explained; diagram: string; testFile: string | null }>;

/** `directory`: that of the page. `system` undefined: no scene is wanted. */
type SceneRequest = Readonly<{
  system: TestedSystem | undefined;
  store: string;
  directory: string;
  leftMs: number;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

const reductionMsMax = 300_000;

/** Reduces the scene of the first failed test, in the time that is left. Null: no test has failed in a scene. */
export async function convictingScene(
  trials: readonly Trial[],
  request: SceneRequest,
): Promise<ConvictingScene | null> {
  const { system, store, leftMs, signal: stop, say } = request;
  const { directory, violations, isMeasured = false } = trials.find(({ verdict }) => verdict === 'invalid') ?? {};
  if (system === undefined || isMeasured || directory === undefined || !existsSync(directory)) return null;
  const runner: TestRunner = {
    stop,
    say: (line) => say(`reducing the failed message schedule: ${line}`),
    run: (test, { abandon = stop, ...more } = {}) =>
      runAndReport(test, { store, stop, abandon, observe: () => {}, ...more }),
  };
  const deadline = AbortSignal.timeout(Math.ceil(Math.max(0, Math.min(leftMs, reductionMsMax))));
  try {
    const files = runFiles(directory);
    const violation = await storedFailure(files, violations?.[0]?.kind);
    const failure =
      violation &&
      (await explainScene(
        { files, plan: readPlan(files), open: async (plan) => system.open(plan) },
        { violation, runner, store, deadline, isOwnPage: true },
      ));
    if (failure?.explained.scene === undefined) return null;
    const diagram = join(request.directory, 'scene.svg');
    storeText(diagram, sceneSvg(failure.explained.scene.shown).text);
    const others = new SideFailures(failure.others);
    const path = join(request.directory, 'scene.yaml');
    const testFile = await writeSceneTest(failure.explained, system, { runner, store, deadline, others }, path);
    for (const line of sideFailureLines(others.all)) say(visibleText(line));
    return { explanation: failure.explained, diagram, testFile };
  } catch (error) {
    // The answer is known already, and must not get lost.
    runner.say(errorLine(error));
    return null;
  }
}

export function convictingSceneParts(scene: ConvictingScene | null = null): readonly AnswerPart[] {
  return scene === null ? [] : explanationParts(scene.explanation);
}

export function retestPart(scene: ConvictingScene | null = null): AnswerPart {
  return toCopy('After a fix', scene?.testFile && commandOn('retest', scene.testFile));
}

export function convictingSceneSection(scene: ConvictingScene | null = null): Content {
  if (scene === null) return null;
  const { explanation, testFile } = scene;
  return markup`<h2>The message schedule that failed</h2>${explainedList(explanation, () => null)}
${testFile !== null && markup`<p>The regression test <a href="${basename(testFile)}">${basename(testFile)}</a> is beside this page. Test a fix with it:</p><p class="command"><code>npx ballotproof retest ${shellQuoted(testFile)}</code></p>`}`;
}
