/**
 * All that differs between architectures. `Architecture` has facts and pure functions, and needs no FFI. `Processor` has what talks to the
 * kernel. To add an architecture, give it a folder with both, and list it in `index.ts` and `processor.ts`.
 */

/** Integers are little-endian, but for `be16`. Pointers and sizes are `i64`, as in a system call. A number stands for so many bytes. */
export type FieldType = 'u8' | 'i16' | 'u16' | 'be16' | 'i32' | 'u32' | 'i64' | 'u64' | number;

/** A structure of the kernel. Each field has its offset and its type. */
type Layout<Name extends string> = Readonly<{ sizeof: number } & Record<Name, readonly [number, FieldType]>>;

/** The registers of a stopped thread, as 64-bit words at the offsets of `RegisterOffsets`. */
export type RegisterWords = Readonly<{
  bytes: Buffer;
  word(offset: number): number;
  setWord(offset: number, value: number): void;
}>;

/** The memory of a program. */
export type ProgramMemory = Readonly<{
  readWord(address: number): number;
  write(address: number, bytes: Uint8Array): void;
}>;

/** Offsets in our copy of the registers, which begins with the kernel's `struct user_regs_struct`. */
export type RegisterOffsets = Readonly<{
  programCounter: number;
  stack: number;
  frame: number;
  /** Where a function finds its return address at its start; null: on the stack. */
  link: number | null;
  /** Where Go keeps the goroutine that runs. */
  goroutine: number;
  /** The result of a system call or function. */
  result: number;
  /** The number of the system call at which the thread stands; -1: it stands at none, or the kernel is to skip it. */
  call: number;
  /** Where a program puts the number of its next system call. */
  nextCall: number;
  /** Of a system call. */
  arguments: readonly number[];
  /** The first six arguments of a function in C. */
  functionArguments: readonly number[];
  /** The general registers come first, and end here. */
  generalEnd: number;
  /** The flags of the processor. `unsteadyFlags` of them tell nothing about the state of a loop. */
  flags: number;
  unsteadyFlags: number;
  sizeof: number;
}>;

/**
 * `places`: addresses in all pages to which an instruction may write. `operands`: where its operand may begin. `counts`: it only adds to the
 * 64 bits there, or subtracts from them.
 */
export type MemoryUse = Readonly<{ places: readonly number[]; operands: readonly number[]; counts: boolean }>;

/** Machine code in the form of `machineCode`. */
export type Listings = Readonly<{
  /** The functions of the vDSO, which read `page` of `clock/clock-code.ts`. */
  clock: string;
  /** `returnRandom` returns 64 bits from `getrandom`, and `getValue` 32. */
  returnZero: string;
  returnRandom: string;
  getValue: string;
  /** `RAND_bytes(buffer, count)` and `RAND_bytes_ex(context, buffer, count)`. Each goes on with `fill`. */
  bytes: string;
  bytesEx: string;
  fill: string;
  /** Appends its text and a line break to a file. That line break and the path follow the code. */
  appendLine: string;
}>;

export type Architecture = Readonly<{
  /** As in `uname`, and in the names of Debian's tools. */
  machine: string;
  /** The names of the system calls, in the order of their numbers from 0. `-` stands for a gap. */
  calls: string;
  layouts: Readonly<{
    stat: Layout<`st_${'dev' | 'ino' | 'nlink' | 'mode' | 'uid' | 'gid' | 'rdev' | 'size' | 'blksize' | 'blocks' | 'atim' | 'mtim' | 'ctim'}`>;
    epoll_event: Layout<'events' | 'data'>;
    semid_ds: Layout<'sem_otime' | 'sem_ctime'>;
    elf_prstatus: Layout<'pr_info' | 'pr_cursig' | 'pr_pid' | 'pr_reg'>;
    user_regs_struct: Readonly<{ sizeof: number }>;
  }>;
  registers: RegisterOffsets;
  /** `vectorSet`: the `NT_…` with all floating-point and vector registers. `readRequest`: `PTRACE_GETREGS`, if there is one. */
  ptrace: Readonly<{ vectorSet: number; readRequest: number | null }>;
  /** `pageBytesMax`: the largest page that a kernel may have. */
  elf: Readonly<{ machine: number; relativeRelocation: number; pageBytesMax: number }>;
  /** DWARF's numbers of registers. */
  dwarf: Readonly<Record<'stack' | 'frame' | 'returnAddress', number>>;
  /** The addresses of a program lie below this. */
  addressEnd: number;
  /** What `/proc/cpuinfo` says about the simulated processor. Scripts look at its features before they start a server. */
  cpuinfo: string;

  /** In hexadecimal. Instructions begin at multiples of the size of `breakpoint`. */
  instructions: Readonly<{ systemCall: string; breakpoint: string }>;
  /** How far the program counter is behind a breakpoint when the thread stops there. */
  breakpointAdvance: number;
  listings: Listings;
  /** The offsets in `listings.clock` of the functions, by their names in the vDSO, and of the 64 bits that get the address of the page. */
  clock: Readonly<{ entries: Readonly<Record<string, number>>; pageAddressAt: number }>;
  /** Code for the start of a function at `from`, which jumps to `to`. */
  jump(from: number, to: number): Buffer;
  /** Decodes the instruction in `code`. Null: it enters the kernel, or must not be stepped over. */
  memoryUse(code: Buffer, registers: RegisterWords): MemoryUse | null;
  /** At a stop that a late interrupt has caused: whether the kernel will start a `fork` again. */
  restartsFork(registers: RegisterWords, read: (address: number, length: number) => Buffer): boolean;

  /** How objdump prints instructions. `target` finds the address in a jump. `goMoves`: in hexadecimal, code that only moves values between registers and the stack. */
  disassembly: Readonly<Record<'prefixes' | 'data' | 'padding' | 'endsBlock' | 'target' | 'goMoves', RegExp>>;
  /**
   * The same for the instructions at which threads may meet. `call` finds its target, if that is fixed. `local` memory belongs to one thread,
   * and so does that of `frame` in a function that has `setsFrame`, and that of `goroutine` in Go. `constant` finds the address of data
   * among the code. An `exclusive` store fails if the thread has stopped since its load.
   */
  sharing: Readonly<
    Record<
      'call' | 'atomic' | 'memory' | 'store' | 'local' | 'setsFrame' | 'frame' | 'goroutine' | 'constant' | 'exclusive',
      RegExp
    >
  >;
  /** A breakpoint that stays at the start of a function in C. */
  hook: Readonly<{
    /** Its offset in the code of the function; null: it begins in an unknown way. */
    offsetIn(code: Buffer): number | null;
    /** Does what the instruction under it would do. */
    pass(instruction: Buffer, registers: RegisterWords, memory: ProgramMemory): void;
    seventhArgument(registers: RegisterWords, memory: ProgramMemory): number;
    /** Prepares a further call from there, with 0 as its seventh argument. */
    prepareCall(returnAt: number, registers: RegisterWords, memory: ProgramMemory): void;
  }>;
  /** Offsets from the frame pointer in HotSpot. */
  javaFrame: Readonly<Record<'returnAddress' | 'callerStack' | 'method' | 'callWrapper' | 'instruction', number>>;
}>;

/** Makes a stopped thread issue a system call, and returns its result. */
export type InjectedCall = (call: number, ...values: readonly number[]) => number;

export type Processor = Readonly<{
  /** Copy the registers of a stopped thread from the kernel, and to it. */
  load(tid: number, copy: RegisterWords & Readonly<{ address: number }>): void;
  store(tid: number, copy: RegisterWords & Readonly<{ address: number }>): void;
  /** `simulated`, or else the real processor, if programs can tell it from the simulated one. */
  seen(): string;
  /** The values of `AT_HWCAP` and `AT_MINSIGSTKSZ`. */
  features(): number;
  signalStackBytes: number;
  /** Traps the instructions that would show the real machine: for a process and all that it starts, and again after each exec. */
  prepareProcess?(inject: InjectedCall): void;
  prepareProgram(inject: InjectedCall): void;
  /** At a SIGSEGV: does what the instruction in `code` would do. False: it is none of the trapped ones. `ticks` reads the counter of time. */
  emulate(code: Buffer, registers: RegisterWords, ticks: () => number): boolean;
  /** Makes switches between the supervisor and the programs cheaper, if there is a way. Call it now and then. */
  speedUpSwitches?(): void;
}>;
