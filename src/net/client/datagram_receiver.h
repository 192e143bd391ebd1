// Opens a socket that receives UDP datagrams.
#pragma once

#include <cstdint>
#include <string>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

// `host` is a numeric IPv4 address of this machine, or a multicast group. A group is joined on the
// interface with the address `interface`; empty: the routing table decides. Non-blocking.
[[nodiscard]] Result<FileDescriptor> OpenDatagramReceiver(const std::string& host,
                                                          std::uint16_t port,
                                                          const std::string& interface);

}  // namespace lockstep
