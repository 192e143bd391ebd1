// Preloaded: the main loop of a node begins five seconds after its ready line, as on a busy machine.
// The loop begins with the only call to signalfd.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <unistd.h>

int signalfd(int fd, const sigset_t* mask, int flags) {
  int (*const real)(int, const sigset_t*, int) = dlsym(RTLD_NEXT, "signalfd");
  sleep(5);
  return real(fd, mask, flags);
}
