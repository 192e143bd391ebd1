// An etcd cluster with one child process per member, for tests.
//
// Shape: a directory with the members' data. Each member keeps its port on 127.0.0.1 across
// restarts.
// Threads: one caller at a time.
// Lifetime: the members never outlive this object.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "testing/launch/logged_process.h"

namespace lockstep {

class LocalEtcd {
 public:
  // Starts all members and waits until they serve. kIoError: etcd is not on the PATH or exited
  // immediately.
  [[nodiscard]] static Result<std::unique_ptr<LocalEtcd>> Start(std::string directory,
                                                                std::size_t members = 1);

  // Stops a member with SIGTERM, as an operator would, and waits for it to exit. kUnavailable: the
  // member did not exit.
  [[nodiscard]] Status Stop(std::size_t member);
  void Kill(std::size_t member) { members_[member].running->process().Kill(); }
  void Pause(std::size_t member) { members_[member].running->process().Pause(); }
  void Resume(std::size_t member) { members_[member].running->process().Resume(); }
  // Call this after Stop or Kill. Waits until the member serves, which needs a majority.
  [[nodiscard]] Status Restart(std::size_t member);

  // host:port of each member.
  [[nodiscard]] std::vector<std::string> addresses() const;
  // The addresses, comma-separated.
  [[nodiscard]] std::string AddressList() const;

 private:
  struct Member {
    std::uint16_t client_port = 0;
    std::uint16_t peer_port = 0;
    std::unique_ptr<LoggedProcess> running;
  };

  explicit LocalEtcd(std::string directory) : directory_(std::move(directory)) {}
  [[nodiscard]] Status Launch(std::size_t member);
  [[nodiscard]] Status AwaitServing(std::size_t member);

  const std::string directory_;
  std::vector<Member> members_;
};

}  // namespace lockstep
