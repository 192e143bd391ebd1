// What the log says that each durable FIX session must receive. It also stands in for history,
// which the simulation does not run.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "history/api/session_messages.h"
#include "testing/simulation/planted.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

class FixBook {
 public:
  // Labels an application message that is not an execution of an order, such as a refusal.
  static constexpr std::string_view kOwnMessage = "a session's own message";

  FixBook(Verdict& verdict, Planted planted) : verdict_(verdict), planted_(planted) {}

  // Takes each event of the log once. `command` is empty if no command has caused the event.
  void OnEvent(std::span<const std::byte> command, std::span<const std::byte> event);

  // The application messages for this SenderCompID so far, in order: an ExecID, or kOwnMessage.
  [[nodiscard]] const std::vector<std::string>& DueTo(const std::string& name) {
    return due_[name];
  }

  // Returns at most `max_events`, so that a resend takes several windows.
  [[nodiscard]] SessionWindow Read(std::int64_t log_position, const SessionWindowQuery& query,
                                   std::size_t max_events);

 private:
  struct Stream {
    std::string name;
    std::uint64_t account = 0;
    std::vector<std::vector<std::byte>> events = {};  // by sequence number − 1
  };

  void OnSessionEvent(std::span<const std::byte> command, std::span<const std::byte> message);

  Verdict& verdict_;
  const Planted planted_;
  std::map<std::uint64_t, Stream> streams_;
  std::map<std::string, std::vector<std::string>> due_;
};

}  // namespace lockstep::simulation
