/*
 * A disk or a name server that hangs, for 64-bit Linux, loaded with LD_PRELOAD.
 *
 * The variable HANG names a directory. While that directory has a link "what", each call for a path
 * below the link's target waits. With the target "names", each look-up of a name waits. A thread that
 * waits leaves its name in that directory.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

static int read_link(const char *link, char target[PATH_MAX]) {
    long length = syscall(SYS_readlinkat, AT_FDCWD, link, target, PATH_MAX - 1);
    target[length < 0 ? 0 : length] = 0;
    return length > 0;
}

static void hang(const char *path) {
    char link[PATH_MAX], target[PATH_MAX], mark[PATH_MAX], thread[17] = "";
    snprintf(link, sizeof link, "%s/what", getenv("HANG"));
    while (path && read_link(link, target) && strncmp(path, target, strlen(target)) == 0) {
        prctl(PR_GET_NAME, thread);
        snprintf(mark, sizeof mark, "%s/%s", getenv("HANG"), thread);
        syscall(SYS_mkdirat, AT_FDCWD, mark, 0700);
        usleep(50000);
    }
}

static void hang_open_file(long fd) {
    char link[64], path[PATH_MAX];
    snprintf(link, sizeof link, "/proc/self/fd/%d", (int) fd);
    if (read_link(link, path)) {
        hang(path);
    }
}

/* Each of these functions takes at most seven integers or pointers. */
typedef long call(long, long, long, long, long, long, long);

#define REPLACE(name, wait, result)                                            \
    call hanging_##name __asm__(#name);                                        \
    long hanging_##name(long a, long b, long c, long d, long e, long f, long g) { \
        wait;                                                                  \
        return result;                                                         \
    }
#define WRAP(name, wait) REPLACE(name, wait, ((call *) dlsym(RTLD_NEXT, #name))(a, b, c, d, e, f, g))
#define FIRST(name) WRAP(name, hang((char *) a))
#define SECOND(name) WRAP(name, hang((char *) b))

FIRST(open) FIRST(open64) FIRST(opendir) FIRST(access) FIRST(realpath) FIRST(readlink)
FIRST(stat) FIRST(stat64) FIRST(lstat) FIRST(lstat64) FIRST(statvfs) FIRST(statvfs64)
FIRST(rename) FIRST(unlink) FIRST(mkdir)
SECOND(openat) SECOND(openat64) SECOND(statx)
WRAP(fsync, hang_open_file(a)) WRAP(fdatasync, hang_open_file(a))
WRAP(getaddrinfo, hang("names")) WRAP(getnameinfo, hang("names"))

/* A JDK that was built for an old C library calls these, which dlsym does not find in a new one. */
REPLACE(__xstat, hang((char *) b), syscall(SYS_newfstatat, AT_FDCWD, b, c, 0))
REPLACE(__xstat64, hang((char *) b), syscall(SYS_newfstatat, AT_FDCWD, b, c, 0))
