export type Nodes = readonly string[];

/** Whether there are some, and all of them are among the others. */
export function areAll(some: Nodes, others: Nodes): boolean {
  return some.length > 0 && except(some, others).length === 0;
}

export function meets(some: Nodes, others: Nodes): boolean {
  return common(some, others).length > 0;
}

export function common(some: Nodes, others: Nodes): Nodes {
  return some.filter((node) => others.includes(node));
}

export function except(some: Nodes, others: Nodes): Nodes {
  return some.filter((node) => !others.includes(node));
}
