// A preloaded library with which unchanged Java programs see a Mac: the system has that name, and /proc does not
// exist. The JVM itself, ps and lsof keep Linux's /proc, in the place of the system calls that they use on a Mac.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdbool.h>
#include <string.h>
#include <sys/utsname.h>

// Maven must go on choosing Linux's protoc. The JVMs of its tests see a Mac.
static bool is_maven;

__attribute__((constructor)) static void detect_maven(int count, char **words) {
    for (int i = 0; i < count; i++) {
        is_maven |= strcmp(words[i], "org.codehaus.plexus.classworlds.launcher.Launcher") == 0;
    }
}

static bool is_in(const char *library, void *caller) {
    Dl_info info;
    return !is_maven && dladdr(caller, &info) && strstr(info.dli_fname, library);
}

int uname(struct utsname *system) {
    int (*real)(struct utsname *) = dlsym(RTLD_NEXT, "uname");
    int status = real(system);
    if (is_in("libjava.so", __builtin_return_address(0))) {
        strcpy(system->sysname, "Mac OS X");
    }
    return status;
}

// Wraps a function of at most five integers or pointers, of which PATH is a file's name.
#define HIDE_PROC(NAME, PATH, FAILURE)                                                                   \
    long NAME(char *a, char *b, char *c, char *d, char *e) {                                             \
        if (PATH && strncmp(PATH, "/proc", 5) == 0 && is_in("libnio.so", __builtin_return_address(0))) { \
            errno = ENOENT;                                                                              \
            return FAILURE;                                                                              \
        }                                                                                                \
        static long (*real)(char *, char *, char *, char *, char *);                                     \
        if (!real) real = dlsym(RTLD_NEXT, #NAME);                                                       \
        return real(a, b, c, d, e);                                                                      \
    }

HIDE_PROC(access, a, -1)
HIDE_PROC(open, a, -1)
HIDE_PROC(open64, a, -1)
HIDE_PROC(opendir, a, 0)
HIDE_PROC(readlink, a, -1)
HIDE_PROC(realpath, a, 0)
HIDE_PROC(statx, b, -1)
