import type { Change } from '../change-over.ts';

/** The files to write beside the page, with which each step can be certified, made and undone. */
export function changeFiles({
  steps,
  start,
  passThrough: between,
}: Change): readonly Readonly<{ name: string; content: string }>[] {
  const settings = [between ?? [], steps, steps.length === 0 ? [] : (start ?? [])].flat();
  const files = new Map(
    settings
      .filter(({ name }) => name.includes('.'))
      .map(({ name, system, zooCfg }) => [name, zooCfg ?? `${JSON.stringify(system, null, 2)}\n`]),
  );
  return [...files].map(([name, content]) => ({ name, content }));
}
