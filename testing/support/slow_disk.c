// Preload this library to replace fdatasync with a wait. Nothing becomes durable.
//
// LOCKSTEP_TEST_SYNC_US   how long each sync takes
// LOCKSTEP_TEST_DISK_HOLD a path; while a file exists there, no sync ends
// LOCKSTEP_TEST_DISK_FAIL a path; while a file exists there, each sync fails
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

int fdatasync(int fd) {
  const char* const time_us = getenv("LOCKSTEP_TEST_SYNC_US");
  const char* const hold = getenv("LOCKSTEP_TEST_DISK_HOLD");
  const char* const fail = getenv("LOCKSTEP_TEST_DISK_FAIL");
  (void)fd;
  if (fail != NULL && access(fail, F_OK) == 0) {
    errno = EIO;
    return -1;
  }
  if (time_us != NULL) {
    usleep((useconds_t)strtoul(time_us, NULL, 10));
  }
  while (hold != NULL && access(hold, F_OK) == 0) {
    usleep(1000);
  }
  return 0;
}
