// The library of SlowSyncs. The directory DELAYS has a symbolic link for each slow process, and one for all others. Its
// target is the delay in microseconds, which can so be replaced atomically and read with one system call.
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

// A waiting sync reads its delay again this often, so that it ends with the fault.
enum { STEP_US = 10000 };

static long delay_us(void) {
    char own[sizeof DELAYS + 16], digits[24] = "";
    snprintf(own, sizeof own, "%s/%d", DELAYS, getpid());
    bool is_set = readlink(own, digits, sizeof digits - 1) > 0 || readlink(DELAYS "/all", digits, sizeof digits - 1) > 0;
    return is_set ? atol(digits) : 0;
}

static long now_us(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

static int call_late(long call, int file) {
    long begun_us = now_us(), left_us;
    while ((left_us = delay_us() - (now_us() - begun_us)) > 0) {
        usleep(left_us < STEP_US ? left_us : STEP_US);
    }
    return syscall(call, file);
}

int fsync(int file) {
    return call_late(SYS_fsync, file);
}

int fdatasync(int file) {
    return call_late(SYS_fdatasync, file);
}
