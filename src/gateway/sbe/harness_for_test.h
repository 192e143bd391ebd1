// A test gateway with real sockets on one side and real rings on the other. A fake engine reads the
// two ingress rings and writes the event ring. It numbers events and responds like the real engine,
// but has no order books.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <thread>
#include <vector>

#include "auth/embedded_key_store.h"
#include "auth/key_store.h"
#include "auth/key_table.h"
#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/sbe/sbe_server.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/entry.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {

using Bytes = std::vector<std::byte>;

// Responds to NewOrder with a numbered ExecutionReport(NEW), to all other commands with a
// CancelAllReport, and to queries with QueryEnd.
class FakeEngine {
 public:
  FakeEngine(IngressRing& commands, IngressRing& queries, EventRing& events);
  ~FakeEngine();
  FakeEngine(const FakeEngine&) = delete;
  FakeEngine& operator=(const FakeEngine&) = delete;

  // While true, commands stay in the ring. Takes effect before the call returns. Queries are still
  // served.
  void HoldCommands(bool hold);
  // Writes a log entry with `count` numbered events for the account, from no local session.
  void EmitNumbered(AccountId account, int count, bool replaying = false);
  // Continues the account's sequence after `sequence`, as after loading a snapshot.
  void SetPrivateSequence(AccountId account, std::uint64_t sequence);
  // Discards all commands in the ring, like a sequencer that has lost leadership. Blocks until
  // done.
  void DropCommands();
  // Writes a LeadershipTerm after all responses so far.
  void BeginTerm(std::int64_t term, std::uint64_t ended_epoch, std::int32_t leader);
  // Emits a RulesActivated event.
  void ActivateRules(std::uint32_t rules);
  // Waits until `count` commands in total have been read from the ring, and returns them.
  std::vector<Bytes> AwaitCommands(std::size_t count);

 private:
  void Run();
  bool DoWork();
  void HandleCommand(const Bytes& command);
  void HandleQuery(const Bytes& query);
  void WriteNumbered(AccountId account, const Bytes* cause);
  void EndBatch(bool replaying);

  IngressRing& commands_;
  IngressRing& queries_;
  EventRing& events_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopping_ = false;
  bool hold_requested_ = false;  // set by HoldCommands
  bool is_holding_ = false;      // as seen by the current iteration of Run
  std::deque<std::function<void()>> tasks_;
  std::vector<Bytes> seen_;
  std::map<std::uint64_t, std::uint64_t> sequences_;
  std::int64_t position_ = 0;
  std::thread thread_;
};

// A blocking client on 127.0.0.1. A read that takes over 10 s fails the test.
class WireClient {
 public:
  explicit WireClient(std::uint16_t port);
  ~WireClient();
  WireClient(WireClient&& other) noexcept : fd_(other.fd_) { other.fd_ = -1; }
  WireClient(const WireClient&) = delete;
  WireClient& operator=(const WireClient&) = delete;

  void SendRaw(std::span<const std::byte> bytes);
  void SendMessage(std::span<const std::byte> message);
  // Returns the next message; empty if the server has closed the connection.
  Bytes Receive();
  // Skips to the next message with this template; empty if the server has closed the connection.
  Bytes ReceiveTemplate(std::uint16_t template_id);
  void Close();
  // Resets the connection (RST) instead of closing it gracefully.
  void Reset();
  [[nodiscard]] int fd() const { return fd_; }

 private:
  int fd_ = -1;
};

struct WireLogon {
  std::uint8_t cancel_on_disconnect = 0;
  std::optional<std::uint64_t> resend_after = std::nullopt;
  std::int64_t timestamp_offset_ns = 0;
  bool sequences_requests = false;
  bool flags_resends = false;  // sets kCommandResumes
};

class GatewayFixture {
 public:
  explicit GatewayFixture(const GatewayLimits& limits = {}, MarketDataFeed* feed = nullptr,
                          std::size_t ring_bytes = std::size_t{1} << 16U,
                          ClusterMembership* cluster = nullptr, PartitionView* partition = nullptr,
                          CertificateFiles tls = {});
  ~GatewayFixture();

  WireClient Connect() const { return WireClient(server->port()); }
  // Builds the Logon that responds to `challenge`.
  Bytes LogonMessage(const Bytes& challenge, const ApiCredentials& credentials,
                     const WireLogon& options = {}) const;
  // Connects and logs on. The caller reads the LogonAck.
  WireClient ConnectAndLogon(const ApiCredentials& credentials,
                             const WireLogon& options = {}) const;
  // Connects, logs on and reads the LogonAck.
  WireClient LoggedOn(const ApiCredentials& credentials, const WireLogon& options = {}) const;

  const TemporaryDirectory directory;
  SimulatedClock clock{1'700'000'000'000'000'000};
  std::unique_ptr<EmbeddedKeyStore> keys;
  KeyTable bound;  // Auth service keys, which override `keys` and may be bound to addresses
  std::unique_ptr<LayeredKeyStore> all_keys;
  ApiCredentials trader;   // account 1: READ, TRADE
  ApiCredentials other;    // account 2: READ, TRADE
  ApiCredentials watcher;  // account 1: READ
  ApiCredentials admin;    // account 9: all
  IngressRing commands;
  IngressRing queries;
  EventRing events;
  std::unique_ptr<FakeEngine> engine;
  std::unique_ptr<SbeServer> server;
};

// ---- messages from a client ----
Bytes NewOrderMessage(std::uint64_t request_low);
Bytes HeartbeatMessage(bool echo);
Bytes LogoutMessage();
Bytes ResendRequestMessage(std::uint64_t from, std::uint64_t to);
Bytes QueryMessage(std::uint64_t request_low);
Bytes SubscribeMessage(std::uint32_t symbol, std::uint8_t kind, bool unsubscribe = false);
Bytes CreateAccountMessage(std::uint64_t account);
Bytes Framed(std::span<const std::byte> message);

// ---- messages from the server ----
void ExpectReject(const Bytes& message, sbe::SessionError::Value error, bool closing);
// Skips to the next SessionReject and expects it to be the closing, final message.
void ExpectEndAfterReject(WireClient& client, sbe::SessionError::Value error);
std::uint16_t TemplateOf(const Bytes& message);
// Returns 0 unless the message is a numbered ExecutionReport.
std::uint64_t PrivateSequenceOf(const Bytes& message);

}  // namespace lockstep
