import type { Document } from 'mongodb';
import { type Server, TcpConnection } from '#definitions';
import { driver } from './connect.ts';

const opMessage = 2013;
/** The length, two ids, the operation, its flags, and the kind of its only section. */
const headerBytes = 21;

/** The answer of a server to `isMaster`, which needs no login. It is asked often, and a new client of the driver would cost much more. */
export async function hello({ address, port }: Server): Promise<Document> {
  const request = Buffer.concat([Buffer.alloc(headerBytes), driver.BSON.serialize({ isMaster: 1, $db: 'admin' })]);
  request.writeInt32LE(request.length, 0);
  request.writeInt32LE(opMessage, 12);
  const connection = await TcpConnection.open<Document>(address, port, (received) => {
    if (received.length < headerBytes || received.length < received.readInt32LE(0)) return null;
    return { id: 'hello', answer: driver.BSON.deserialize(received.subarray(headerBytes)), bytes: received.length };
  });
  return connection.ask('hello', request).finally(() => connection.close());
}
