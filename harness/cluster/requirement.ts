/** `absent`: only some features need it. `missing`: nothing works without it. `untried`: it needs something that the check lacks or may not do. */
export type Requirement = Readonly<{ what: string; state: 'ok' | 'missing' | 'absent' | 'untried'; detail: string }>;
