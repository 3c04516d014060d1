import { etcdCasModel } from '../../models/etcd-cas.ts';
import type { AnyModel } from '../../models/model.ts';
import { registerModel } from '../../models/register.ts';
import type { RegisterRules } from './register-calls.ts';

const rules = new WeakMap<AnyModel, RegisterRules>([
  [registerModel, {}],
  [etcdCasModel, { failedCas: 'saw another value' }],
]);

/** The rules with which the deciders of registers check `model`; undefined: it is no bundled register. */
export function registerRules(model: AnyModel): RegisterRules | undefined {
  return rules.get(model);
}

/** A bundled register with another initial value. It keeps the fast deciders. */
export function startingAt(register: AnyModel, initial: unknown): AnyModel {
  const model = { ...register, initial: { value: initial } };
  rules.set(model, { ...rules.get(register), initial });
  return model;
}
