import { systemJson } from '#quorums';
import type { SimScenario } from './sim-scenario.ts';

/** Formats a scenario as readable JSON that `parseScenario` reads back: one field per line, and one list item per line. */
export function scenarioText(scenario: SimScenario): string {
  const fields = Object.entries({ ...scenario, system: systemJson(scenario.system) }).map(
    ([name, value]) => `  ${JSON.stringify(name)}: ${fieldText(value)}`,
  );
  return `{\n${fields.join(',\n')}\n}\n`;
}

function fieldText(value: unknown): string {
  if (!Array.isArray(value) || value.length === 0) return JSON.stringify(value);
  return `[\n${value.map((item) => `    ${JSON.stringify(item)}`).join(',\n')}\n  ]`;
}
