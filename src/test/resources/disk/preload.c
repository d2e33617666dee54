/*
 * A library for LD_PRELOAD. It reads two files in the folder that MACHINE_FOLDER names:
 *
 *   boot_id   is opened in place of the kernel's id of the boot
 *   fault     "CALL ERRNO KEPT TEXT": each WRITE or each FLUSH fails for the files whose path contains TEXT. A flush
 *             that fails zeroes the file above the position KEPT, as if the kernel had dropped the dirty pages.
 *             If KEPT is negative, the file stays as it is.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(function) ((__typeof__(&function)) dlsym(RTLD_NEXT, #function))

static const char *own_file(const char *name, char *path) {
    snprintf(path, PATH_MAX, "%s/%s", getenv("MACHINE_FOLDER"), name);
    return path;
}

int open64(const char *path, int flags, ...) {
    va_list more;
    va_start(more, flags);
    mode_t mode = va_arg(more, mode_t);
    va_end(more);
    char own[PATH_MAX];
    int is_boot_id = strcmp(path, "/proc/sys/kernel/random/boot_id") == 0;
    return openat(AT_FDCWD, is_boot_id ? own_file("boot_id", own) : path, flags, mode);
}

static int has_in_path(int file, const char *text) {
    char link[32], path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return readlink(link, path, sizeof path - 1) > 0 && strstr(path, text) != NULL;
}

/* Sets errno if this call must fail. */
static int fails(const char *call, int file) {
    char own[PATH_MAX], failing[8], text[1024];
    int error;
    long kept;
    FILE *fault = fopen(own_file("fault", own), "r");
    if (fault == NULL) {
        return 0;
    }
    int fields = fscanf(fault, "%7s %d %ld %1023[^\n]", failing, &error, &kept, text);
    fclose(fault);
    if (fields != 4 || strcmp(failing, call) != 0 || !has_in_path(file, text)) {
        return 0;
    }
    if (kept >= 0 && fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, kept, INT_MAX) != 0) {
        abort(); /* The test would prove less than it says. */
    }
    errno = error;
    return 1;
}

/* Java writes at a position with pwrite64, and several buffers with writev. */
ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t position) {
    return fails("WRITE", file) ? -1 : REAL(pwrite64)(file, bytes, count, position);
}

ssize_t writev(int file, const struct iovec *buffers, int count) {
    return fails("WRITE", file) ? -1 : REAL(writev)(file, buffers, count);
}

int fdatasync(int file) {
    return fails("FLUSH", file) ? -1 : REAL(fdatasync)(file);
}

int fsync(int file) {
    return fails("FLUSH", file) ? -1 : REAL(fsync)(file);
}
