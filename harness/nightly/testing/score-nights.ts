import { scoreYears } from './model-nights.ts';

// `npm run bench -- ledger [YEARS]`: prints the scores of years without bugs, and of years with them.

const years = Number(process.argv[2] ?? 20);
console.table({ 'without bugs': await scoreYears(years, false), 'with bugs': await scoreYears(years, true) });
