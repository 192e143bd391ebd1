// Preload this library to make the reads, writes or syncs of some files fail with EIO.
//
// LOCKSTEP_TEST_DISK_FAULT is a path. While a symbolic link exists there, its text selects the calls
// and the files: `CALLS:PATTERN`, such as `writes and syncs:*.rec`, with a shell pattern
// for the whole path. Each failure adds a byte to the file whose path ends in `.count` instead.
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static int Fails(const char* calls, int fd) {
  const char* const link = getenv("LOCKSTEP_TEST_DISK_FAULT");
  const int saved = errno;
  char fault[512];
  const ssize_t length = link == NULL ? -1 : readlink(link, fault, sizeof(fault) - 1);
  errno = saved;
  if (length < 0) {
    return 0;
  }
  fault[length] = '\0';
  char* const pattern = strchr(fault, ':');
  *pattern = '\0';
  char name[512];
  char path[512] = {0};
  snprintf(name, sizeof(name), "/proc/self/fd/%d", fd);
  if (strstr(fault, calls) == NULL || readlink(name, path, sizeof(path) - 1) < 0 ||
      fnmatch(pattern + 1, path, 0) != 0) {
    return 0;
  }
  snprintf(name, sizeof(name), "%s.count", link);
  const int count = open(name, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  syscall(SYS_write, count, "x", 1);
  close(count);
  errno = EIO;
  return 1;
}

ssize_t pread(int fd, void* bytes, size_t size, off_t offset) {
  return Fails("reads", fd) ? -1 : syscall(SYS_pread64, fd, bytes, size, offset);
}

ssize_t write(int fd, const void* bytes, size_t size) {
  return Fails("writes", fd) ? -1 : syscall(SYS_write, fd, bytes, size);
}

ssize_t writev(int fd, const struct iovec* parts, int count) {
  return Fails("writes", fd) ? -1 : syscall(SYS_writev, fd, parts, count);
}

ssize_t pwrite(int fd, const void* bytes, size_t size, off_t offset) {
  return Fails("writes", fd) ? -1 : syscall(SYS_pwrite64, fd, bytes, size, offset);
}

ssize_t pwrite64(int fd, const void* bytes, size_t size, off64_t offset) {
  return pwrite(fd, bytes, size, offset);
}

int fdatasync(int fd) { return Fails("syncs", fd) ? -1 : (int)syscall(SYS_fdatasync, fd); }

int fsync(int fd) { return Fails("syncs", fd) ? -1 : (int)syscall(SYS_fsync, fd); }
