// The floor for an order's round trip: a server that only logs what it receives and sends it back.
// It reads all that has arrived, writes it to a log segment, syncs, and responds, on one thread.
//
// Threads: runs its own thread, which serves one client.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <thread>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "sequencer/journal/segment.h"

namespace lockstep {

class EchoServer {
 public:
  // Creates the segment in `directory`, and listens on 127.0.0.1. An error while it serves closes
  // the connection.
  [[nodiscard]] static Result<std::unique_ptr<EchoServer>> Start(const std::string& directory,
                                                                 bool syncs);
  // The client must have closed its connection.
  ~EchoServer();
  EchoServer(const EchoServer&) = delete;
  EchoServer& operator=(const EchoServer&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_; }

 private:
  EchoServer(Segment segment, FileDescriptor listener, std::uint16_t port, bool syncs);
  void Serve() const;

  const Segment segment_;
  const FileDescriptor listener_;
  const std::uint16_t port_;
  const bool syncs_;
  std::thread thread_;
};

}  // namespace lockstep
