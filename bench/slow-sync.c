/*
 * A slow disk for the benchmarks, loaded with LD_PRELOAD. While the working directory has a file
 * named "sync-delay", each sync waits one millisecond for each byte of that file.
 */
#define _GNU_SOURCE
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { STEP_MILLIS = 20 };

static int delayed(long call, int fd) {
    struct stat file;
    for (off_t waited = 0; stat("sync-delay", &file) == 0 && waited < file.st_size; waited += STEP_MILLIS) {
        off_t left = file.st_size - waited;
        usleep((left < STEP_MILLIS ? left : STEP_MILLIS) * 1000);
    }
    return (int) syscall(call, fd);
}

int fsync(int fd) { return delayed(SYS_fsync, fd); }

int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
