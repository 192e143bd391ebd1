// Ten thousand clients in a separate process, because the server side of the connections already
// uses most of one process's file descriptors.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>

namespace lockstep::testing_support {

class Crowd {
 public:
  // Starts crowd.py and waits until all clients are connected. Errors fail the test.
  Crowd(std::uint16_t port, int count, const std::string& kind);
  ~Crowd();  // closes all connections
  Crowd(const Crowd&) = delete;
  Crowd& operator=(const Crowd&) = delete;

  [[nodiscard]] int StillOpen() { return Request("count\n"); }
  // Returns how many WebSockets receive a text message. Gives up after 20 s of silence.
  [[nodiscard]] int ReadOneEach() { return Request("read\n"); }

 private:
  [[nodiscard]] std::string ReadLine();
  [[nodiscard]] int Request(const std::string& command);

  int process_ = -1;
  int to_ = -1;
  std::FILE* from_ = nullptr;
};

// The memory of this process in bytes.
[[nodiscard]] std::int64_t ResidentBytes();

}  // namespace lockstep::testing_support
