import { constants } from 'node:fs';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { F_GETFL, FIONREAD, O_NONBLOCK, SEEK_CUR, SO_TYPE, SOCK_STREAM, SYS } from '#simulator/tracer/constants';
import { stat } from '#simulator/tracer/structures';
import { kernelOption } from '../network/unix-sockets.ts';

const status = new NativeBuffer(stat.sizeof);
const count = new NativeBuffer(8);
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
    syscall(SYS.fstat, copy, status.address);
    const type = status.view.getUint32(stat.st_mode.offset, true) & constants.S_IFMT;
    this.copy = copy;
    this.device = status.word(stat.st_dev.offset);
    this.inode = status.word(stat.st_ino.offset);
    this.size = status.word(stat.st_size.offset);
    this.isFile = type === constants.S_IFREG;
    this.isSocket = type === constants.S_IFSOCK;
    this.isRandom = type === constants.S_IFCHR && randomDevices.includes(status.word(stat.st_rdev.offset));
    this.isStream = this.isSocket || type === constants.S_IFIFO || type === 0;
  }

  get flags(): number {
    return syscall(SYS.fcntl, this.copy, F_GETFL);
  }

  get blocks(): boolean {
    return this.isStream && (this.flags & O_NONBLOCK) === 0;
  }

  /** Whether it is a socket that keeps the limits of messages. */
  get hasDatagrams(): boolean {
    const type = kernelOption(this.copy, SO_TYPE, 4);
    return type !== null && type.readInt32LE() !== SOCK_STREAM;
  }

  get unreadBytes(): number {
    return syscall(SYS.ioctl, this.copy, FIONREAD, count.address) < 0 ? 0 : count.view.getInt32(0, true);
  }

  get offset(): number {
    return syscall(SYS.lseek, this.copy, 0, SEEK_CUR);
  }
}
