"""What differs between x86-64 and arm64."""
import ctypes, mmap, os

IS_ARM = os.uname().machine == 'aarch64'


def choose(x86_64, arm64):
    return arm64 if IS_ARM else x86_64


def machine_code(x86_64, arm64):
    """A function in C with one argument, from its bytes in hexadecimal."""
    code = mmap.mmap(-1, 4096, prot=7)
    code.write(bytes.fromhex(choose(x86_64, arm64)))
    function = ctypes.CFUNCTYPE(ctypes.c_long, ctypes.c_void_p)(ctypes.addressof(ctypes.c_char.from_buffer(code)))
    function.code = code
    return function


# The system calls that the cases make themselves.
CALLS = {name: choose(*numbers) for name, numbers in dict(
    clock_gettime=(228, 113), clock_nanosleep=(230, 115), clone3=(435, 435), epoll_pwait=(281, 22), exit=(60, 93),
    fallocate=(285, 47), fchmodat2=(452, 452), flock=(73, 32), futex=(202, 98), gettimeofday=(96, 169), io_destroy=(207, 1),
    io_getevents=(208, 4), io_setup=(206, 0), io_submit=(209, 2), io_uring_setup=(425, 425), madvise=(28, 233),
    membarrier=(324, 283), memfd_create=(319, 279), mmap=(9, 222), mprotect=(10, 226), mq_open=(240, 180),
    mq_timedreceive=(243, 183), mq_timedsend=(242, 182), mq_unlink=(241, 181), msgctl=(71, 187), msgget=(68, 186), msgrcv=(70, 188), msgsnd=(69, 189),
    msync=(26, 227), munmap=(11, 215), nanosleep=(35, 101), openat2=(437, 437), pkey_alloc=(330, 289), ppoll=(271, 73),
    pselect6=(270, 72), pwrite64=(18, 68), read=(0, 63), recvmmsg=(299, 243), renameat2=(316, 276),
    rseq=(334, 293), rt_sigsuspend=(130, 133), semctl=(66, 191), semget=(64, 190), semtimedop=(220, 192), sendmmsg=(307, 269),
    shmctl=(31, 195), shmget=(29, 194), signalfd4=(289, 74), statx=(332, 291), sync_file_range=(277, 84), syncfs=(306, 267),
    timer_create=(222, 107), timer_delete=(226, 111), timer_getoverrun=(225, 109), timer_gettime=(224, 108),
    timer_settime=(223, 110), timerfd_create=(283, 85), timerfd_gettime=(287, 87), timerfd_settime=(286, 86), wait4=(61, 260),
    waitid=(247, 95), write=(1, 64),
).items()}
