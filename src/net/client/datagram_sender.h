// A UDP socket that sends to one IPv4 address, usually a multicast group.
//
// Threads: any.
#pragma once

#include <netinet/in.h>

#include <cstddef>
#include <span>
#include <string>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

struct DatagramRoute {
  std::string address;         // "239.1.2.3:9301"
  std::string interface = {};  // this machine's address to send from; empty: as the routes decide
  int ttl = 1;                 // the max hops of a multicast packet

  friend bool operator==(const DatagramRoute&, const DatagramRoute&) = default;
};

class DatagramSender {
 public:
  // kInvalidArgument: an address is not a numeric IPv4 address. kIoError: this machine does not have
  // the interface, or has no route to the address.
  [[nodiscard]] static Result<DatagramSender> Open(const DatagramRoute& route);

  // Never blocks. Returns 0, or the errno with which the kernel refused the datagram.
  [[nodiscard]] int Send(std::span<const std::byte> datagram) const;

 private:
  DatagramSender(FileDescriptor socket, const sockaddr_in& to)
      : socket_(std::move(socket)), to_(to) {}

  FileDescriptor socket_;
  sockaddr_in to_;
};

}  // namespace lockstep
