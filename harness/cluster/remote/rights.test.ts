import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { packageRoot } from '#foundation';
import { roleRules } from './rights.ts';

test('the documented Role has exactly the rights that are checked', () => {
  const [role] = parseAllDocuments(readFileSync(new URL('examples/ci/kubernetes-role.yaml', packageRoot), 'utf8'));
  const policies = { apiGroups: ['networking.k8s.io'], resources: ['networkpolicies'], verbs: ['create'] };
  expect(role?.toJS()).toMatchObject({ kind: 'Role', rules: [...roleRules, policies] });
});
