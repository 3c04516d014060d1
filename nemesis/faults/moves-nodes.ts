/** Whether the nodes of a fault come back at other addresses. */
export function movesNodes({ kind, variant }: Readonly<{ kind: string; variant?: string | undefined }>): boolean {
  return kind === 'kill' && (variant === 'move' || variant === 'vanish-move');
}
