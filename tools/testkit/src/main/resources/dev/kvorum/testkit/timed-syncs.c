// The program of TimedSyncs: `timed-syncs COUNTER MICROSECONDS COMMAND…` becomes COMMAND, under a seccomp filter that
// hands its fsync and fdatasync calls to a child. The child answers each after that time, and counts it in the file.
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// Without this flag of Linux 5.19, a signal would interrupt a waiting sync, which it cannot do to a real one.
#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

// Each waiting sync is a thread. Further ones wait in the kernel.
enum { MAX_WAITING = 1 << 12 };

static struct { __u64 id; long due_us; } waiting[MAX_WAITING];
static unsigned answered, arrived;

static long now_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static int intercept_syncs(void) {
    struct sock_filter steps[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF)};
    struct sock_fprog filter = {sizeof steps / sizeof *steps, steps};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER,
        SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, &filter);
}

static long until_next_us(void) {
    return answered == arrived ? 1000000 : waiting[answered % MAX_WAITING].due_us - now_us();
}

static void serve(int listener, int command, long sync_us, long *count) {
    // Ctrl-C reaches the whole process group, and the command still syncs while it stops.
    signal(SIGINT, SIG_IGN);
    signal(SIGTERM, SIG_IGN);
    signal(SIGHUP, SIG_IGN);
    // Where this is refused, syncs also wait for a free core.
    sched_setscheduler(0, SCHED_FIFO, &(struct sched_param) {1});
    for (;;) {
        long wait_us = until_next_us();
        struct timespec timeout = {wait_us / 1000000, wait_us % 1000000 * 1000};
        struct pollfd inputs[] = {{0, 0}, {command, POLLIN}, {listener, arrived - answered < MAX_WAITING ? POLLIN : 0}};
        ppoll(inputs, 3, wait_us > 0 ? &timeout : &(struct timespec) {0}, nullptr);
        if (inputs[0].revents || inputs[1].revents) {
            syscall(SYS_pidfd_send_signal, command, SIGKILL, nullptr, 0);
            return;
        }
        struct seccomp_notif call = {0};
        if (inputs[2].revents & POLLIN && ioctl(listener, SECCOMP_IOCTL_NOTIF_RECV, &call) == 0) {
            waiting[arrived % MAX_WAITING].id = call.id;
            waiting[arrived++ % MAX_WAITING].due_us = now_us() + sync_us;
        }
        while (until_next_us() <= 0) {
            struct seccomp_notif_resp success = {.id = waiting[answered++ % MAX_WAITING].id};
            __atomic_add_fetch(count, 1, __ATOMIC_SEQ_CST);
            ioctl(listener, SECCOMP_IOCTL_NOTIF_SEND, &success);
        }
    }
}

int main(int argument_count, char **arguments) {
    if (argument_count < 4) {
        errx(2, "usage: timed-syncs COUNTER MICROSECONDS COMMAND...");
    }
    int counter = open(arguments[1], O_RDWR | O_CLOEXEC);
    long *count = mmap(nullptr, sizeof *count, PROT_READ | PROT_WRITE, MAP_SHARED, counter, 0);
    if (count == MAP_FAILED) {
        err(1, "cannot map %s", arguments[1]);
    }
    int listener = intercept_syncs(), self = syscall(SYS_pidfd_open, getpid(), 0);
    if (listener < 0 || self < 0) {
        err(1, "this needs Linux 5.19 or later, and the right to install a seccomp listener");
    }
    pid_t child = fork();
    if (child < 0) {
        err(1, "cannot fork");
    }
    if (child == 0) {
        serve(listener, self, atol(arguments[2]), count);
        return 0;
    }
    execvp(arguments[3], arguments + 3);
    err(1, "cannot run %s", arguments[3]);
}
