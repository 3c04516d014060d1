/** For `node --import`: replaces the expression `BALLOTPROOF_SABOTAGE` in the code of the supervisor with 0. */
import { registerHooks } from 'node:module';

const expression = process.env['BALLOTPROOF_SABOTAGE'];
const isSupervisor = process.pid === 1;

if (isSupervisor && expression !== undefined) {
  registerHooks({
    load: (url, context, next) => {
      const loaded = next(url, context);
      const { source = '' } = loaded;
      const text = typeof source === 'string' ? source : new TextDecoder().decode(source ?? undefined);
      return text.includes(expression) ? { ...loaded, source: text.replaceAll(expression, '0') } : loaded;
    },
  });
}
