import { checkFile } from '../../dist/checker/index.js';

// Checks a history as a user's program would, and prints the verdict. Arguments: [--model NAME] FILE

const model = process.argv.length > 3 ? process.argv[3] : undefined;
const { verdict } = await checkFile(process.argv.at(-1), { model, timeLimitMs: 600_000 });
console.log(verdict.kind);
