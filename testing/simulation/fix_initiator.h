// A model of a stock FIX engine on the client's side. It numbers and stores each request, connected
// or not, tries the nodes in turn, and repairs gaps in both directions. It never resets its numbers.
//
// Any message that such an engine would reject, and any Reject or Logout, fails the run.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "client/byte_stream.h"
#include "client/credentials.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "testing/simulation/network.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/timeline.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

struct FixSetup {
  std::string name;    // SenderCompID; unique in a run
  std::string target;  // TargetCompID
  Credentials credentials;
  std::vector<std::string> addresses;
  bool is_drop_copy = false;
  bool cancels_on_disconnect = false;
  Pace pace = {};
};

class FixInitiator {
 public:
  // Receives each application message, in the order of the sequence numbers.
  using Application = std::function<void(const fix::Message& message)>;

  FixInitiator(FixSetup setup, Application application, Timeline& timeline, Network& network,
               Verdict& verdict);
  FixInitiator(const FixInitiator&) = delete;
  FixInitiator& operator=(const FixInitiator&) = delete;

  void Send(fix::MessageWriter& request);
  // Drops the connection, and does not connect for this long.
  void Disconnect(std::int64_t pause_ns);
  void Fail(const std::string& what) { verdict_.Fail("FIX client " + setup_.name + " " + what); }

  [[nodiscard]] const FixSetup& setup() const { return setup_; }
  [[nodiscard]] std::uint64_t logons() const { return logons_; }

 private:
  struct StoredRequest {
    fix::MsgType type;
    std::string body;
    std::int64_t sent_ns;
  };

  void Tick();
  void Connect();
  void Write(fix::MessageWriter& message, std::uint64_t number, std::int64_t original_ns = 0);
  void Read();
  void OnMessage(const std::string& text);
  void HandleInOrder(const fix::Message& message);
  void Resend(std::uint64_t first);

  const FixSetup setup_;
  const Application application_;
  Timeline& timeline_;
  Network& network_;
  Verdict& verdict_;
  const MachineClock clock_;
  fix::MessageWriter writer_{fix::Dialect::kStandard};
  std::map<std::uint64_t, StoredRequest> store_;
  std::uint64_t next_out_ = 1;
  std::uint64_t next_in_ = 1;
  std::uint64_t logons_ = 0;
  std::size_t attempts_ = 0;
  std::int64_t next_attempt_ns_ = 0;
  // ---- the current connection ----
  std::unique_ptr<ByteStream> stream_;  // null: not connected
  bool is_logged_on_ = false;
  std::string input_;
  std::map<std::uint64_t, std::string> behind_gap_;
  std::int64_t received_ns_ = 0;
  std::int64_t sent_ns_ = 0;
};

}  // namespace lockstep::simulation
