/**
 * The structures of Linux, with the names of the C headers. `kernel-headers.test.ts` checks each size and offset. Fields that nothing
 * uses are left out. This file needs no FFI.
 */
import { type Architecture, architecture } from './architecture/index.ts';
import type { FieldType } from './architecture/types.ts';

/** Each field has its offset and its type. These are the same on every architecture. */
const common = {
  // Files
  statx: {
    sizeof: 256,
    stx_mask: [0, 'u32'],
    stx_blksize: [4, 'u32'],
    stx_nlink: [16, 'u32'],
    stx_uid: [20, 'u32'],
    stx_gid: [24, 'u32'],
    stx_mode: [28, 'u16'],
    stx_ino: [32, 'i64'],
    stx_size: [40, 'i64'],
    stx_blocks: [48, 'i64'],
    stx_atime: [64, 16],
    stx_ctime: [96, 16],
    stx_mtime: [112, 16],
    stx_rdev_major: [128, 'u32'],
    stx_rdev_minor: [132, 'u32'],
    stx_dev_major: [136, 'u32'],
    stx_dev_minor: [140, 'u32'],
  },
  statfs: {
    sizeof: 120,
    f_type: [0, 'i64'],
    f_bsize: [8, 'i64'],
    f_blocks: [16, 'i64'],
    f_bfree: [24, 'i64'],
    f_bavail: [32, 'i64'],
    f_files: [40, 'i64'],
    f_ffree: [48, 'i64'],
    f_fsid: [56, 8],
    f_namelen: [64, 'i64'],
    f_frsize: [72, 'i64'],
    f_flags: [80, 'i64'],
  },
  dirent64: {
    sizeof: 280,
    d_ino: [0, 'i64'],
    d_off: [8, 'i64'],
    d_reclen: [16, 'u16'],
    d_type: [18, 'u8'],
    d_name: [19, 256],
  },
  open_how: { sizeof: 24, flags: [0, 'i64'], resolve: [16, 'i64'] },
  flock: { sizeof: 32, l_type: [0, 'i16'], l_whence: [2, 'i16'], l_start: [8, 'i64'], l_len: [16, 'i64'] },
  iovec: { sizeof: 16, iov_base: [0, 'i64'], iov_len: [8, 'i64'] },
  iocb: {
    sizeof: 64,
    aio_data: [0, 'i64'],
    aio_rw_flags: [12, 'i32'],
    aio_lio_opcode: [16, 'u16'],
    aio_fildes: [20, 'i32'],
    aio_buf: [24, 'i64'],
    aio_nbytes: [32, 'i64'],
    aio_offset: [40, 'i64'],
    aio_flags: [56, 'i32'],
    aio_resfd: [60, 'i32'],
  },
  io_event: { sizeof: 32, data: [0, 'i64'], obj: [8, 'i64'], res: [16, 'i64'] },
  pollfd: { sizeof: 8, fd: [0, 'i32'], events: [4, 'u16'], revents: [6, 'u16'] },

  // Time
  timespec: { sizeof: 16, tv_sec: [0, 'i64'], tv_nsec: [8, 'i64'] },
  timeval: { sizeof: 16, tv_sec: [0, 'i64'], tv_usec: [8, 'i64'] },
  itimerspec: { sizeof: 32, it_interval: [0, 16], it_value: [16, 16] },
  itimerval: { sizeof: 32, it_interval: [0, 16], it_value: [16, 16] },
  timex: {
    sizeof: 208,
    modes: [0, 'i32'],
    maxerror: [24, 'i64'],
    esterror: [32, 'i64'],
    constant: [48, 'i64'],
    precision: [56, 'i64'],
    tolerance: [64, 'i64'],
    time: [72, 16],
    tick: [88, 'i64'],
    ppsfreq: [96, 'i64'],
  },
  tms: { sizeof: 32 },

  // Processes and signals
  rlimit: { sizeof: 16, rlim_cur: [0, 'i64'], rlim_max: [8, 'i64'] },
  rusage: { sizeof: 144, ru_utime: [0, 16], ru_stime: [16, 16] },
  sysinfo: {
    sizeof: 112,
    uptime: [0, 'i64'],
    totalram: [32, 'i64'],
    freeram: [40, 'i64'],
    procs: [80, 'u16'],
    mem_unit: [104, 'u32'],
  },
  utsname: { sizeof: 390, sysname: [0, 65] },
  // That of the system call. The C library has another.
  sigaction: { sizeof: 32, sa_handler: [0, 'i64'], sa_flags: [8, 'i64'], sa_restorer: [16, 'i64'], sa_mask: [24, 8] },
  sigevent: {
    sizeof: 64,
    sigev_value: [0, 'i64'],
    sigev_signo: [8, 'i32'],
    sigev_notify: [12, 'i32'],
    sigev_notify_thread_id: [16, 'i32'],
  },
  siginfo_t: {
    sizeof: 128,
    si_signo: [0, 'i32'],
    si_errno: [4, 'i32'],
    si_code: [8, 'i32'],
    si_pid: [16, 'i32'],
    si_timerid: [16, 'i32'],
    si_uid: [20, 'u32'],
    si_overrun: [20, 'i32'],
    si_status: [24, 'i32'],
    si_int: [24, 'i32'],
    si_value: [24, 'i64'],
    si_utime: [32, 'i64'],
    si_stime: [40, 'i64'],
  },
  signalfd_siginfo: {
    sizeof: 128,
    ssi_signo: [0, 'i32'],
    ssi_errno: [4, 'i32'],
    ssi_code: [8, 'i32'],
    ssi_pid: [12, 'i32'],
    ssi_uid: [16, 'u32'],
    ssi_tid: [24, 'i32'],
    ssi_overrun: [32, 'i32'],
    ssi_status: [40, 'i32'],
    ssi_int: [44, 'i32'],
    ssi_ptr: [48, 'i64'],
  },
  sembuf: { sizeof: 6, sem_op: [2, 'i16'], sem_flg: [4, 'i16'] },
  msqid_ds: { sizeof: 120, msg_stime: [48, 'i64'], msg_rtime: [56, 'i64'], msg_ctime: [64, 'i64'] },
  seccomp_data: { sizeof: 64, nr: [0, 'i32'], args: [16, 48] },
  sock_filter: { sizeof: 8, code: [0, 'u16'], jf: [3, 'u8'], k: [4, 'u32'] },
  sock_fprog: { sizeof: 16, len: [0, 'u16'], filter: [8, 'i64'] },

  // Sockets
  sockaddr: { sizeof: 16, sa_family: [0, 'u16'], sa_data: [2, 14] },
  sockaddr_in: { sizeof: 16, sin_family: [0, 'u16'], sin_port: [2, 'be16'], sin_addr: [4, 4] },
  sockaddr_in6: {
    sizeof: 28,
    sin6_family: [0, 'u16'],
    sin6_port: [2, 'be16'],
    sin6_addr: [8, 16],
    sin6_scope_id: [24, 'u32'],
  },
  sockaddr_nl: { sizeof: 12, nl_family: [0, 'u16'], nl_pid: [4, 'u32'] },
  sockaddr_un: { sizeof: 110, sun_family: [0, 'u16'], sun_path: [2, 108] },
  msghdr: {
    sizeof: 56,
    msg_name: [0, 'i64'],
    msg_namelen: [8, 'i32'],
    msg_iov: [16, 'i64'],
    msg_iovlen: [24, 'i64'],
    msg_control: [32, 'i64'],
    msg_controllen: [40, 'i64'],
    msg_flags: [48, 'i32'],
  },
  mmsghdr: { sizeof: 64, msg_len: [56, 'u32'] },
  cmsghdr: { sizeof: 16, cmsg_len: [0, 'u64'], cmsg_level: [8, 'i32'], cmsg_type: [12, 'i32'] },
  in_pktinfo: { sizeof: 12, ipi_ifindex: [0, 'i32'], ipi_spec_dst: [4, 4], ipi_addr: [8, 4] },
  in6_pktinfo: { sizeof: 20, ipi6_addr: [0, 16], ipi6_ifindex: [16, 'u32'] },
  linger: { sizeof: 8, l_onoff: [0, 'i32'], l_linger: [4, 'i32'] },
  ucred: { sizeof: 12, pid: [0, 'i32'], uid: [4, 'u32'], gid: [8, 'u32'] },
  ifreq: { sizeof: 40, ifr_name: [0, 16], ifr_ifindex: [16, 'i32'] },
  ifconf: { sizeof: 16, ifc_len: [0, 'i32'], ifc_buf: [8, 'i64'] },

  // Netlink
  nlmsghdr: {
    sizeof: 16,
    nlmsg_len: [0, 'u32'],
    nlmsg_type: [4, 'u16'],
    nlmsg_flags: [6, 'u16'],
    nlmsg_seq: [8, 'u32'],
    nlmsg_pid: [12, 'u32'],
  },
  nlmsgerr: { sizeof: 20, error: [0, 'i32'], msg: [4, 16] },
  rtgenmsg: { sizeof: 1, rtgen_family: [0, 'u8'] },
  rtattr: { sizeof: 4, rta_len: [0, 'u16'], rta_type: [2, 'u16'] },
  ifinfomsg: { sizeof: 16, ifi_type: [2, 'u16'], ifi_index: [4, 'i32'], ifi_flags: [8, 'u32'] },
  ifaddrmsg: {
    sizeof: 8,
    ifa_family: [0, 'u8'],
    ifa_prefixlen: [1, 'u8'],
    ifa_flags: [2, 'u8'],
    ifa_scope: [3, 'u8'],
    ifa_index: [4, 'u32'],
  },
  rtmsg: {
    sizeof: 12,
    rtm_family: [0, 'u8'],
    rtm_dst_len: [1, 'u8'],
    rtm_table: [4, 'u8'],
    rtm_protocol: [5, 'u8'],
    rtm_scope: [6, 'u8'],
    rtm_type: [7, 'u8'],
  },

  // ELF, the loader and core files
  Elf64_Ehdr: {
    sizeof: 64,
    e_ident: [0, 16],
    e_type: [16, 'u16'],
    e_machine: [18, 'u16'],
    e_version: [20, 'u32'],
    e_entry: [24, 'u64'],
    e_phoff: [32, 'u64'],
    e_shoff: [40, 'u64'],
    e_ehsize: [52, 'u16'],
    e_phentsize: [54, 'u16'],
    e_phnum: [56, 'u16'],
    e_shentsize: [58, 'u16'],
    e_shnum: [60, 'u16'],
    e_shstrndx: [62, 'u16'],
  },
  Elf64_Phdr: {
    sizeof: 56,
    p_type: [0, 'u32'],
    p_flags: [4, 'u32'],
    p_offset: [8, 'u64'],
    p_vaddr: [16, 'u64'],
    p_paddr: [24, 'u64'],
    p_filesz: [32, 'u64'],
    p_memsz: [40, 'u64'],
    p_align: [48, 'u64'],
  },
  Elf64_Shdr: {
    sizeof: 64,
    sh_name: [0, 'u32'],
    sh_type: [4, 'u32'],
    sh_flags: [8, 'u64'],
    sh_addr: [16, 'u64'],
    sh_offset: [24, 'u64'],
    sh_size: [32, 'u64'],
    sh_link: [40, 'u32'],
  },
  Elf64_Sym: {
    sizeof: 24,
    st_name: [0, 'u32'],
    st_info: [4, 'u8'],
    st_shndx: [6, 'u16'],
    st_value: [8, 'u64'],
    st_size: [16, 'u64'],
  },
  Elf64_Rela: { sizeof: 24, r_offset: [0, 'u64'], r_info: [8, 'u64'], r_addend: [16, 'i64'] },
  Elf64_Dyn: { sizeof: 16, d_tag: [0, 'i64'], d_un: [8, 'i64'] },
  Elf64_Nhdr: { sizeof: 12, n_namesz: [0, 'u32'], n_descsz: [4, 'u32'], n_type: [8, 'u32'] },
  Elf64_auxv_t: { sizeof: 16, a_type: [0, 'u64'], a_un: [8, 'u64'] },
  r_debug: { sizeof: 40, r_map: [8, 'i64'] },
  link_map: { sizeof: 40, l_name: [8, 'i64'], l_next: [24, 'i64'] },
  elf_siginfo: { sizeof: 12, si_signo: [0, 'i32'] },
  elf_prpsinfo: { sizeof: 136, pr_pid: [24, 'i32'], pr_fname: [40, 16], pr_psargs: [56, 80] },
} as const;

const layouts: Layouts = { ...common, ...architecture.layouts };

const sizes = { u8: 1, i16: 2, u16: 2, be16: 2, i32: 4, u32: 4, i64: 8, u64: 8 } as const;

/** A field of a structure that begins at the offset `at` of `bytes`. An access outside them throws a RangeError. */
export class Field {
  readonly offset: number;
  readonly size: number;
  readonly #type: FieldType;

  constructor(offset: number, type: FieldType) {
    this.offset = offset;
    this.size = typeof type === 'number' ? type : sizes[type];
    this.#type = type;
  }

  /** It is exact up to 2^53. */
  get(bytes: Buffer, at: number = 0): number {
    const from = at + this.offset;
    const type = this.#type;
    if (type === 'i64') return bytes.readInt32LE(from + 4) * 2 ** 32 + bytes.readUInt32LE(from);
    if (type === 'u16') return bytes.readUInt16LE(from);
    if (type === 'i32') return bytes.readInt32LE(from);
    if (type === 'u32') return bytes.readUInt32LE(from);
    if (type === 'u64') return bytes.readUInt32LE(from + 4) * 2 ** 32 + bytes.readUInt32LE(from);
    if (type === 'be16') return bytes.readUInt16BE(from);
    return type === 'i16' ? bytes.readInt16LE(from) : bytes.readUIntLE(from, this.size);
  }

  /** As in C, the bits that do not fit are dropped. */
  set(bytes: Buffer, value: number, at: number = 0): void {
    const from = at + this.offset;
    const { size } = this;
    if (size === 8) bytes.writeInt32LE(Math.floor(value / 2 ** 32) | 0, from + 4);
    if (size >= 4) bytes.writeInt32LE(value | 0, from);
    else if (size === 1) bytes.writeUInt8(value & 0xff, from);
    else if (this.#type === 'be16') bytes.writeUInt16BE(value & 0xffff, from);
    else bytes.writeUInt16LE(value & 0xffff, from);
  }

  /** Its bytes, without a copy. */
  slice(bytes: Buffer, at: number = 0): Buffer {
    return bytes.subarray(at + this.offset, at + this.offset + this.size);
  }
}

type Layouts = typeof common & Architecture['layouts'];
type FieldName<Name extends keyof Layouts> = Exclude<keyof Layouts[Name], 'sizeof'>;
type Values<Key extends PropertyKey> = Readonly<Partial<Record<Key, number | Uint8Array>>>;

/** `encode` makes a new one, in which the other fields are 0. */
export type Structure<Name extends keyof Layouts> = Readonly<Record<FieldName<Name>, Field>> &
  Readonly<{ sizeof: number; encode(values: Values<FieldName<Name>>): Buffer }>;

function structure<Name extends keyof Layouts>(name: Name): Structure<Name> {
  const { sizeof } = layouts[name];
  const fields = new Map<string, Field>();
  for (const [key, place] of Object.entries<number | readonly [number, FieldType]>(layouts[name]))
    if (typeof place !== 'number') fields.set(key, new Field(...place));
  const encode = (values: Values<string>): Buffer => {
    const bytes = Buffer.allocUnsafe(sizeof).fill(0); // from Node's pool, which is much faster
    for (const [key, field] of fields) {
      const value = values[key];
      if (typeof value === 'number') field.set(bytes, value);
      else if (value !== undefined) field.slice(bytes).set(value);
    }
    return bytes;
  };
  return { ...Object.fromEntries(fields), sizeof, encode } as Structure<Name>;
}

export const stat: Structure<'stat'> = structure('stat');
export const statx: Structure<'statx'> = structure('statx');
export const statfs: Structure<'statfs'> = structure('statfs');
export const dirent64: Structure<'dirent64'> = structure('dirent64');
export const open_how: Structure<'open_how'> = structure('open_how');
export const flock: Structure<'flock'> = structure('flock');
export const iovec: Structure<'iovec'> = structure('iovec');
export const iocb: Structure<'iocb'> = structure('iocb');
export const io_event: Structure<'io_event'> = structure('io_event');
export const pollfd: Structure<'pollfd'> = structure('pollfd');
export const epoll_event: Structure<'epoll_event'> = structure('epoll_event');
export const timespec: Structure<'timespec'> = structure('timespec');
export const timeval: Structure<'timeval'> = structure('timeval');
export const itimerspec: Structure<'itimerspec'> = structure('itimerspec');
export const itimerval: Structure<'itimerval'> = structure('itimerval');
export const timex: Structure<'timex'> = structure('timex');
export const tms: Structure<'tms'> = structure('tms');
export const user_regs_struct: Structure<'user_regs_struct'> = structure('user_regs_struct');
export const rlimit: Structure<'rlimit'> = structure('rlimit');
export const rusage: Structure<'rusage'> = structure('rusage');
export const sysinfo: Structure<'sysinfo'> = structure('sysinfo');
export const utsname: Structure<'utsname'> = structure('utsname');
export const sigevent: Structure<'sigevent'> = structure('sigevent');
export const siginfo_t: Structure<'siginfo_t'> = structure('siginfo_t');
export const signalfd_siginfo: Structure<'signalfd_siginfo'> = structure('signalfd_siginfo');
export const sembuf: Structure<'sembuf'> = structure('sembuf');
export const semid_ds: Structure<'semid_ds'> = structure('semid_ds');
export const msqid_ds: Structure<'msqid_ds'> = structure('msqid_ds');
export const seccomp_data: Structure<'seccomp_data'> = structure('seccomp_data');
export const sock_filter: Structure<'sock_filter'> = structure('sock_filter');
export const sock_fprog: Structure<'sock_fprog'> = structure('sock_fprog');
export const sockaddr: Structure<'sockaddr'> = structure('sockaddr');
export const sockaddr_in: Structure<'sockaddr_in'> = structure('sockaddr_in');
export const sockaddr_in6: Structure<'sockaddr_in6'> = structure('sockaddr_in6');
export const sockaddr_nl: Structure<'sockaddr_nl'> = structure('sockaddr_nl');
export const sockaddr_un: Structure<'sockaddr_un'> = structure('sockaddr_un');
export const msghdr: Structure<'msghdr'> = structure('msghdr');
export const mmsghdr: Structure<'mmsghdr'> = structure('mmsghdr');
export const cmsghdr: Structure<'cmsghdr'> = structure('cmsghdr');
export const in_pktinfo: Structure<'in_pktinfo'> = structure('in_pktinfo');
export const in6_pktinfo: Structure<'in6_pktinfo'> = structure('in6_pktinfo');
export const linger: Structure<'linger'> = structure('linger');
export const ucred: Structure<'ucred'> = structure('ucred');
export const ifreq: Structure<'ifreq'> = structure('ifreq');
export const ifconf: Structure<'ifconf'> = structure('ifconf');
export const nlmsghdr: Structure<'nlmsghdr'> = structure('nlmsghdr');
export const nlmsgerr: Structure<'nlmsgerr'> = structure('nlmsgerr');
export const rtgenmsg: Structure<'rtgenmsg'> = structure('rtgenmsg');
export const rtattr: Structure<'rtattr'> = structure('rtattr');
export const ifinfomsg: Structure<'ifinfomsg'> = structure('ifinfomsg');
export const ifaddrmsg: Structure<'ifaddrmsg'> = structure('ifaddrmsg');
export const rtmsg: Structure<'rtmsg'> = structure('rtmsg');
export const Elf64_Ehdr: Structure<'Elf64_Ehdr'> = structure('Elf64_Ehdr');
export const Elf64_Phdr: Structure<'Elf64_Phdr'> = structure('Elf64_Phdr');
export const Elf64_Shdr: Structure<'Elf64_Shdr'> = structure('Elf64_Shdr');
export const Elf64_Sym: Structure<'Elf64_Sym'> = structure('Elf64_Sym');
export const Elf64_Rela: Structure<'Elf64_Rela'> = structure('Elf64_Rela');
export const Elf64_Dyn: Structure<'Elf64_Dyn'> = structure('Elf64_Dyn');
export const Elf64_Nhdr: Structure<'Elf64_Nhdr'> = structure('Elf64_Nhdr');
export const Elf64_auxv_t: Structure<'Elf64_auxv_t'> = structure('Elf64_auxv_t');
export const r_debug: Structure<'r_debug'> = structure('r_debug');
export const link_map: Structure<'link_map'> = structure('link_map');
export const elf_siginfo: Structure<'elf_siginfo'> = structure('elf_siginfo');
export const elf_prstatus: Structure<'elf_prstatus'> = structure('elf_prstatus');
export const elf_prpsinfo: Structure<'elf_prpsinfo'> = structure('elf_prpsinfo');
export const sigaction: Structure<'sigaction'> = structure('sigaction');
