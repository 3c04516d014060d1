import { within } from '../clients/session-endpoint.ts';
import { NotConnected, type Session } from '../definition.ts';
import type { Server } from './bundled-client.ts';

type IsPrimary = (server: Server) => Promise<boolean>;

const answerMs = 1_000;

/** Opens a session at the primary. An error ends a session, so its client then looks for the primary again. */
export async function atPrimary(
  at: Server,
  isPrimary: IsPrimary,
  open: (primary: Server) => Promise<Session> | Session,
): Promise<Session> {
  const primary = await findPrimary(at, isPrimary);
  return { ...(await open(primary)), answeredBy: primary.name };
}

/**
 * Asks the nodes themselves, because the addresses that they advertise may work only inside their network. A client prefers its own node,
 * so a primary that was replaced still gets operations. @throws NotConnected
 */
export async function findPrimary(at: Server, isPrimary: IsPrimary): Promise<Server> {
  if (at.all.length === 1 || (await isPrimary(at))) return at;
  const ask = async (name: string): Promise<Server> => {
    const other = await at.peer(name);
    if (await isPrimary(other)) return other;
    throw new Error(`${name} is no primary`);
  };
  try {
    return await within(Promise.any(at.all.filter((name) => name !== at.name).map(ask)), answerMs);
  } catch {
    throw new NotConnected('no node answers as the primary');
  }
}

export async function haveOnePrimary(all: readonly Server[], isPrimary: IsPrimary): Promise<boolean> {
  return (await Promise.all(all.map(isPrimary))).filter(Boolean).length === 1;
}
