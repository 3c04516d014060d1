"""Starting, ending and waiting for processes."""
from bed import *


def shell(script):
    source, sink = os.pipe()
    actions = [(os.POSIX_SPAWN_DUP2, sink, 1)]
    pid = os.posix_spawn('/bin/sh', ['sh', '-c', script], os.environ, file_actions=actions, setsigdef=[signal.SIGPIPE])
    os.close(sink)
    return read_all(source).decode(), status_of(pid)


def test_a_parent_gets_the_status_of_each_child():
    with takes(0.3):
        slow, fast = fork(lambda: (time.sleep(0.3), os._exit(3))), fork(lambda: os._exit(4))
        equal(os.waitpid(slow, os.WNOHANG), (0, 0))
        equal([os.wait(), os.wait()], [(fast, 4 << 8), (slow, 3 << 8)])
    equal(error_of(os.wait), 'ECHILD')


def test_a_wait_for_one_child_outlasts_the_end_of_another():
    slow, fast = fork(lambda: time.sleep(0.3)), fork(lambda: time.sleep(0.1))
    equal(call('wait4', slow, 0, 0, 0), slow)
    equal(status_of(fast), 0)


def test_waitid_can_look_without_taking():
    child = fork(lambda: (time.sleep(0.2), os._exit(6)))
    equal(os.waitid(os.P_PID, child, os.WEXITED | os.WNOHANG), None)
    for flags in [os.WNOWAIT, 0]:
        info = os.waitid(os.P_PID, child, os.WEXITED | flags)
        equal((info.si_pid, info.si_status, info.si_code), (child, 6, os.CLD_EXITED))
    equal(error_of(os.waitid, os.P_ALL, 0, os.WEXITED), 'ECHILD')


def test_waitid_needs_no_room_for_its_result():
    child = fork(lambda: time.sleep(0.1))
    equal(call('waitid', os.P_PID, child, 0, os.WEXITED, 0), 0)


def test_another_thread_can_wait_for_a_child():
    child, statuses = fork(lambda: (time.sleep(0.1), os._exit(2))), []
    thread(lambda: statuses.append(status_of(child))).join()
    equal(statuses, [2])


def test_a_child_exists_until_it_is_waited_for():
    child = fork(lambda: None)
    os.waitid(os.P_PID, child, os.WEXITED | os.WNOWAIT)
    equal([error_of(os.kill, child, number) for number in [0, signal.SIGTERM]], [None, None])
    equal(status_of(child), 0)
    equal(error_of(os.kill, child, 0), 'ESRCH')


def test_with_sigchld_ignored_a_wait_ends_with_the_last_child():
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    with takes(0.2):
        fork(lambda: time.sleep(0.2))
        equal(error_of(os.wait), 'ECHILD')


def test_vfork_reports_a_missing_program():
    equal(error_of(os.posix_spawn, '/no/such/program', ['x'], {}), 'ENOENT')
    equal(shell('echo one; exit 9'), ('one\n', 9))


def test_a_second_thread_can_exec():
    def crowd():
        thread(time.sleep, 10)
        later(0.1, os.execv, '/bin/sh', ['sh', '-c', f'sleep 0.1; test $$ = {os.getpid()} && exit 8'])
        time.sleep(10)

    with takes(0.2):
        equal(status_of(fork(crowd)), 8)


def test_the_exec_of_a_second_thread_can_take_real_time():
    """The thread has already lost its id while the kernel frees the memory. Some ticks of the watchdog fall into that time."""
    def large():
        memory = b'x' * 100_000_000
        thread(os.execv, '/bin/sh', ['sh', '-c', 'exit 8']).join()

    for _ in range(25):
        equal(status_of(fork(large)), 8)


def test_a_failed_exec_leaves_the_threads():
    other = later(0.1, lambda: None)
    equal(error_of(os.execv, '/no/such/program', ['x']), 'ENOENT')
    other.join()


def test_an_orphan_goes_on():
    source, sink = os.pipe()
    status_of(fork(lambda: fork(lambda: (time.sleep(0.2), os.write(sink, b'alive')))))
    os.close(sink)
    equal(read_all(source), b'alive')


def test_a_signal_to_a_group_reaches_its_members_and_no_others():
    outsider, first, second = (fork(lambda: time.sleep(0.5)) for _ in range(3))
    os.setpgid(first, first)
    os.setpgid(second, first)
    os.killpg(first, signal.SIGTERM)
    equal([status_of(pid) for pid in [first, second, outsider]], [-signal.SIGTERM, -signal.SIGTERM, 0])


def test_a_process_can_kill_its_own_group():
    source, sink = os.pipe()

    def leader():
        os.setpgid(0, 0)
        fork(lambda: time.sleep(10))
        os.kill(0, signal.SIGKILL)

    with takes(0):
        equal(status_of(fork(leader)), -signal.SIGKILL)
        os.close(sink)
        equal(read_all(source), b'')


def test_a_crash_is_a_signal():
    equal(status_of(fork(lambda: ctypes.string_at(8))), -signal.SIGSEGV)
    equal(status_of(fork(lambda: (thread(os.abort), time.sleep(10)))), -signal.SIGABRT)


def test_a_shell_runs_pipelines():
    equal(shell('seq 30000 | sort -rn | head -n 2 | tr "\\n" " "; echo "$(echo a | cat)"'), ('30000 29999 a\n', 0))
    equal(shell('yes | head -n 1'), ('y\n', 0))


def test_a_shell_runs_background_jobs():
    with takes(0.4):
        equal(shell('(sleep 0.4; echo late) & (sleep 0.2; echo early) & echo first; wait'), ('first\nearly\nlate\n', 0))
    equal(shell('sleep 10 & sleep 0.1; kill $!; wait $! 2>&-; echo $?'), ('143\n', 0))


def test_a_trap_ends_the_wait_of_a_shell():
    with takes(0.2):
        equal(shell('trap "echo trapped" TERM; (sleep 0.2; kill $$) & sleep 5 >&- & wait $!; kill $!'), ('trapped\n', 0))


def family():
    for _ in range(2):
        fork(lambda: (os.setsid(), time.sleep(5), say('survived')))
    time.sleep(5)


@simulated
def test_a_kill_of_a_node_ends_all_its_processes():
    start('n2', family)
    time.sleep(1)
    equal(error_of(os.kill, ask('life', 'n2')['pid'], signal.SIGKILL), 'ESRCH')  # signals do not leave their node
    ask('signal', 'n2', 'SIGKILL')
    time.sleep(10)
    equal((ask('life', 'n2'), log_of('n2')), (None, ''))


run(globals())
