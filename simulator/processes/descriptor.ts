import { constants } from 'node:fs';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, FLAG } from '../linux.ts';
import { SOCK_STREAM, SOL_SOCKET } from '../network/unix-sockets.ts';

const status = new NativeBuffer(144);
const count = new NativeBuffer(8);
const F_GETFL = 3;
const FIONREAD = 0x541b;
const SEEK_CUR = 1;
const SO_TYPE = 3;
/** The device numbers of /dev/random and /dev/urandom. */
const randomDevices: readonly number[] = [0x108, 0x109];

/** The supervisor's copy of a program's descriptor, with the state of its file when the copy was made. */
export class Descriptor {
  readonly copy: number;
  readonly device: number;
  readonly inode: number;
  readonly size: number;
  readonly isFile: boolean;
  readonly isSocket: boolean;
  readonly isRandom: boolean;
  /** A socket, a pipe or something like an eventfd: reads and writes may have to wait. */
  readonly isStream: boolean;

  constructor(copy: number) {
    syscall(CALL.fstat, copy, status.address);
    const type = status.view.getUint32(24, true) & constants.S_IFMT;
    this.copy = copy;
    this.device = status.word(0);
    this.inode = status.word(8);
    this.size = status.word(48);
    this.isFile = type === constants.S_IFREG;
    this.isSocket = type === constants.S_IFSOCK;
    this.isRandom = type === constants.S_IFCHR && randomDevices.includes(status.word(40));
    this.isStream = this.isSocket || type === constants.S_IFIFO || type === 0;
  }

  get flags(): number {
    return syscall(CALL.fcntl, this.copy, F_GETFL);
  }

  get blocks(): boolean {
    return this.isStream && (this.flags & FLAG.NONBLOCK) === 0;
  }

  /** Whether it is a socket that keeps the limits of messages. */
  get hasDatagrams(): boolean {
    count.view.setInt32(4, 4, true);
    const isAnswered = syscall(CALL.getsockopt, this.copy, SOL_SOCKET, SO_TYPE, count.address, count.address + 4) === 0;
    return isAnswered && count.view.getInt32(0, true) !== SOCK_STREAM;
  }

  get unreadBytes(): number {
    return syscall(CALL.ioctl, this.copy, FIONREAD, count.address) < 0 ? 0 : count.view.getInt32(0, true);
  }

  get offset(): number {
    return syscall(CALL.lseek, this.copy, 0, SEEK_CUR);
  }
}
