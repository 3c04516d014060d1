"""What a program could learn about the real machine. What a case prints has to be the same in a second run."""
import mmap, resource, tempfile
from bed import *


def cpuid(leaf, subleaf=0):
    code = mmap.mmap(-1, 4096, prot=7)
    # push rbx; mov r8,rdx; mov eax,edi; mov ecx,esi; cpuid; store eax, ebx, ecx and edx at r8; pop rbx; ret
    code.write(bytes.fromhex('53' '4989d0' '89f8' '89f1' '0fa2' '418900' '41895804' '41894808' '4189500c' '5bc3'))
    result = (ctypes.c_uint * 4)()
    ctypes.CFUNCTYPE(None, ctypes.c_uint, ctypes.c_uint, ctypes.c_void_p)(ctypes.addressof(ctypes.c_char.from_buffer(code)))(leaf, subleaf, result)
    return list(result)


def vector():
    """The auxiliary vector as the program got it, behind its first variables. The C library changes some answers of getauxval."""
    stack = ctypes.cast(ctypes.c_void_p.in_dll(libc, '__libc_stack_end').value, ctypes.POINTER(ctypes.c_ulong))
    at, entries = stack[0] + 2, {}
    while stack[at]: at += 1
    while stack[at + 1]:
        entries[stack[at + 1]], at = stack[at + 2], at + 2
    return entries


@simulated
def test_the_processor_has_fixed_features_and_no_random_numbers():
    if IS_ARM:
        equal(vector()[16] & ~0x1fb, 0)
        # Return addresses are not signed, because the keys are random: mov x1,x30; paciasp; eor x0,x1,x30; mov x30,x1; ret
        return equal(machine_code('', 'e1031eaa' '3f2303d5' '20001eca' 'fe0301aa' 'c0035fd6')(None), 0)
    can_trap = libc.syscall(158, 0x1012, 0) == 0  # arch_prctl(ARCH_SET_CPUID)
    name = b''.join(word.to_bytes(4, 'little') for part in range(3) for word in cpuid(0x80000002 + part))
    equal(name.startswith(b'Simulated'), can_trap)
    if can_trap: equal([cpuid(1)[1] >> 24, cpuid(1)[2] >> 30 & 1, cpuid(7)[1] >> 18 & 1, cpuid(7)[1] >> 5 & 1], [0, 0, 0, 1])


@simulated
def test_the_auxiliary_vector_and_the_stack_are_fixed():
    equal([vector().get(kind) for kind in [11, 14, 16, 26, 27, 51]], [1000, 1000, choose(0x078bfbff, 0x1fb), 0, None, choose(3632, 8192)])
    equal(ctypes.c_void_p.in_dll(libc, '__libc_stack_end').value % 32768, 0)


@simulated
def test_what_a_newer_kernel_or_another_processor_would_add_is_missing():
    page = mmap.mmap(-1, 4096)
    address = ctypes.addressof(ctypes.c_char.from_buffer(page))
    equal([call('fchmodat2', -100, b'data', 0o755, 0), call('pkey_alloc', 0, 0)], ['ENOSYS', 'ENOSPC'])
    equal([call('madvise', address, 4096, 102), call('madvise', address, 4096, mmap.MADV_NORMAL)], ['EINVAL', 0])
    equal([call('memfd_create', b'new', 8), call('memfd_create', b'old', 1) > 0], ['EINVAL', True])
    equal(call('membarrier', 0, 0, 0) & ~0x1ff, 0)


@simulated
def test_the_cache_of_the_loader_has_a_round_size():
    if os.path.exists('/etc/ld.so.cache'):
        with open('/etc/ld.so.cache', 'rb') as cache:
            equal(len(cache.read()) % 2**19, 0)


def test_a_positioned_or_scattered_read_gives_random_bytes():
    device, parts = os.open('/dev/urandom', os.O_RDONLY), [bytearray(8), bytearray(8)]
    os.readv(device, parts)
    drawn = [os.pread(device, 8, 0), os.pread(device, 8, 0), bytes(parts[0])]
    say(drawn)
    equal(len(set(drawn) - {bytes(8)}), 3)


def test_files_sockets_and_pipes_have_identities_that_repeat():
    link, (pipe, other_end) = socket.socket(), os.pipe()
    with tempfile.NamedTemporaryFile() as file:
        statuses = [os.stat(one) for one in [file.name, '/usr', 'data/..', __file__, link.fileno(), pipe]]
        identities = [(status.st_dev, status.st_ino) for status in statuses]
        say(identities, statuses[1:4])
        equal([len(set(identities)), os.path.sameopenfile(pipe, other_end)], [6, True])
        equal(os.path.samestat(os.fstat(file.fileno()), statuses[0]), True)


@simulated
def test_free_space_is_fixed():
    equal([(one.f_bfree, one.f_fsid) for one in map(os.statvfs, ['/', '/usr', '.'])], [(1 << 21, 0)] * 3)
    before = os.statvfs('data')
    with open('data/large', 'wb') as file: file.write(bytes(40960))
    equal([os.statvfs('data').f_bfree, before.f_fsid], [before.f_bfree - 10, 0])


@simulated
def test_the_list_of_mappings_has_no_real_device():
    lines = [line.split() for line in text_of('/proc/self/maps').splitlines()]
    say(lines)
    equal([{line[3] for line in lines}, lines[-1][-1]], [{'00:00', 'f1:00'}, '[stack]'])


def listing(names):
    folder = tempfile.mkdtemp(dir='data')
    for name in names: os.close(os.open(f'{folder}/{name}', os.O_CREAT))
    return folder


@simulated
def test_the_order_of_a_folder_depends_only_on_its_names():
    names = list('abcdefgh')
    equal(os.listdir(listing(names)), os.listdir(listing(reversed(names))))


def test_a_large_folder_lists_each_name_once_while_they_are_removed():
    names = [f'{number:0200}' for number in range(400)]
    folder, seen = listing(names), []
    for entry in os.scandir(folder):
        equal([entry.is_file(), entry.inode()], [True, os.stat(entry.path).st_ino])
        seen.append(entry.name)
        os.unlink(entry.path)
    equal([sorted(seen), os.listdir(folder)], [names, []])
    equal(error_of(os.listdir, os.pipe()[0]), 'ENOTDIR')


@simulated
def test_limits_are_those_of_a_server():
    limits = [resource.getrlimit(one) for one in [resource.RLIMIT_AS, resource.RLIMIT_STACK, resource.RLIMIT_CORE, resource.RLIMIT_NICE]]
    most = resource.RLIM_INFINITY
    equal(limits, [(most, most), (8 << 20, most), (0, most), (0, 0)])
    resource.setrlimit(resource.RLIMIT_CORE, (0, -1))


run(globals())
