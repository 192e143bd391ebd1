// Preloaded: as on a busy machine, the main loop of a node begins five seconds after its ready line,
// and its first rounds have no recent status of the other members.
// The loop begins with the only call to signalfd.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <time.h>
#include <unistd.h>

static _Atomic time_t peers_resume_s;

int signalfd(int fd, const sigset_t* mask, int flags) {
  int (*const real)(int, const sigset_t*, int) = dlsym(RTLD_NEXT, "signalfd");
  sleep(3);
  peers_resume_s = time(NULL) + 8;
  sleep(2);
  return real(fd, mask, flags);
}

int poll(struct pollfd* fds, nfds_t count, int timeout_ms) {
  char thread[16] = "";
  while (time(NULL) < peers_resume_s && prctl(PR_GET_NAME, thread) == 0 &&
         strcmp(thread, "peer-watch") == 0) {
    usleep(100000);
  }
  const struct timespec timeout = {timeout_ms / 1000, timeout_ms % 1000 * 1000000L};
  return ppoll(fds, count, timeout_ms < 0 ? NULL : &timeout, NULL);
}
