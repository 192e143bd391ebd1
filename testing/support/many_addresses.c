// Preload this library to spread TCP connections to 127.0.0.1 over eight source addresses. Release 0.3 accepts only 256 from each.
#include <arpa/inet.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

int connect(int fd, const struct sockaddr* to, socklen_t length) {
  static _Atomic unsigned connections;
  const struct sockaddr_in* const target = (const struct sockaddr_in*)to;
  if (target->sin_family == AF_INET && target->sin_addr.s_addr == htonl(INADDR_LOOPBACK)) {
    const struct sockaddr_in from = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK + connections++ % 8)}};
    (void)bind(fd, (const struct sockaddr*)&from, sizeof(from));  // fails if the socket has an address
  }
  return (int)syscall(SYS_connect, fd, target, length);
}
