// The Binance gateway and the admin gateway with their real dependencies: the matching engine
// behind the rings, an in-memory history, an audit log on disk, and a feed that echoes its queries.
// Requests arrive in the form in which a transport delivers them.
//
// Threads: everything except the audit log's writer runs on the test's thread, and only during
// Run().
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/admin_gateway.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "auth/token_table.h"
#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/command_builder.h"
#include "engine/matching_engine.h"
#include "gateway/binance/binance_gateway.h"
#include "net/address_list.h"
#include "net/io_thread.h"
#include "sequencer/state_machine_driver.h"
#include "testing/binance_api/memory_history.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/test_loops.h"

namespace lockstep {

struct TestKey {
  std::string api_key;
  std::string secret;
  bool by_ed25519 = false;  // the secret is a seed of 32 bytes
};

class FixedKeys final : public KeyStore {
 public:
  void Add(const TestKey& key, AccountId account, std::uint32_t permissions, bool enabled = true,
           AddressList addresses = {});
  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::optional<TokenBearer> FindBearer(std::string_view token,
                                                      std::int64_t wall_ns) const override {
    return tokens.FindBearer(token, wall_ns);
  }
  [[nodiscard]] std::uint64_t generation() const override {
    return generation_ + tokens.generation();
  }

  TokenTable tokens;

 private:
  std::vector<std::pair<std::string, std::shared_ptr<const KeyRecord>>> keys_;
  std::uint64_t generation_ = 1;
};

// Responds to each query with a description of the query.
class EchoFeed final : public StreamFeed {
 public:
  void SubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void UnsubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void ForgetStreams(SubscriberId, StreamSink&) override {}
  void Ask(MarketQuery query, std::function<void(std::string)> response) override;
};

// The parameters of a BTCUSDT LIMIT order.
inline std::string LimitParameters(const std::string& side, const std::string& quantity,
                                   const std::string& price, const std::string& more = {}) {
  return "symbol=BTCUSDT&side=" + side + "&type=LIMIT&timeInForce=GTC&quantity=" + quantity +
         "&price=" + price + more;
}

struct TestResponse {
  unsigned status = 0;  // 0: no response yet
  std::string body;
  std::vector<std::pair<std::string, std::string>> headers;

  [[nodiscard]] std::string Header(std::string_view name) const;
};

// The client's side of a WebSocket API connection.
class TestSocket final : public WebSocketChannel {
 public:
  void Send(WebSocketText message) override {
    texts.push_back(std::string(message.prefix) + *message.text + std::string(message.suffix));
  }
  void Close(std::uint16_t code, std::string_view) override { closed_with = code; }
  [[nodiscard]] std::size_t queued_bytes() const override { return 0; }
  [[nodiscard]] std::string_view peer_address() const override { return "10.0.0.2"; }
  [[nodiscard]] std::size_t loop() const override { return loop_index; }

  // Removes and returns the oldest message; empty if there is none.
  std::string Take();

  std::deque<std::string> texts;
  std::uint16_t closed_with = 0;
  unsigned rejected_with = 0;                 // the HTTP status of a rejected handshake
  std::unique_ptr<WebSocketSession> session;  // null if the handshake was rejected
  std::size_t loop_index = 0;
};

class BinanceFixture {
 public:
  static constexpr std::int64_t kStartNs = 1'700'000'000'000'000'000;

  // `audit_directory` must exist; if it is empty, the fixture creates one. `cluster` is null for a
  // standalone node, and `partition` is null if there are no other clusters.
  explicit BinanceFixture(const BinanceGatewayConfig& config = {}, std::string audit_directory = {},
                          ClusterMembership* cluster = nullptr, PartitionView* partition = nullptr,
                          std::size_t loops = testing_support::TestLoops());
  ~BinanceFixture();
  BinanceFixture(const BinanceFixture&) = delete;
  BinanceFixture& operator=(const BinanceFixture&) = delete;

  // Signs `query` plus a timestamp and sends them: in the query string for GET and DELETE, in the
  // body for POST and PUT. Runs until there is a response.
  TestResponse Signed(HttpMethod method, std::string_view path, const std::string& query,
                      const TestKey& key);
  // Sends a request unchanged and runs the loop. `api_key` may also be "Bearer " and an access
  // token. For /admin it waits for the response, which never comes while commands are held.
  TestResponse Send(HttpMethod method, std::string_view path, std::string_view query,
                    std::string_view body = {}, std::string_view api_key = {},
                    std::string_view time_unit = {});
  // The same without running the loop. The returned object receives the response.
  std::shared_ptr<TestResponse> Start(HttpMethod method, std::string_view path,
                                      std::string_view query, std::string_view body,
                                      std::string_view api_key, std::string_view time_unit = {});
  // query&timestamp=…&signature=…
  std::string Sign(const std::string& query, const TestKey& key) const;
  static std::string SignAt(std::int64_t timestamp, const std::string& query, const TestKey& key);

  std::unique_ptr<TestSocket> Connect(std::string_view query = {}, std::string_view api_key = {},
                                      std::string_view path = "/ws-api/v3");
  // Sends one text message and runs the loop.
  void SendText(TestSocket& socket, const std::string& text);
  // Returns the params of a signed request: `members` (name, JSON value) plus apiKey, timestamp and
  // signature.
  std::string SignedParams(std::vector<std::pair<std::string, std::string>> members,
                           const TestKey& key) const;

  // Starts the gateway's loops on their own threads and returns them. Run still drives the engine.
  std::vector<IoThread*> StartLoops();

  // Passes commands to the engine and events to all readers until nothing is left.
  void Run();
  // Runs until `response` has arrived.
  void RunUntilResponse(const TestResponse& response);
  // All lines of the audit log, oldest first.
  std::vector<std::string> AuditLines();
  // While true, Run takes no commands from the ring.
  void HoldCommands(bool hold) { hold_ = hold; }
  // Drops the commands in the ring, so that they are never logged. Returns their number.
  std::size_t DropCommands();
  // Logs and applies the commands in the ring, but does not run the loops yet. Returns their
  // number.
  std::size_t ApplyWithoutRunning();
  // Publishes a LeadershipTerm after everything that has been applied.
  void BeginTerm(std::int64_t term, std::uint64_t ended_epoch, std::int32_t leader);
  // Waits until a timer of the loop is due. The timers use the real clock.
  void WaitForTimer();
  void Apply(std::span<const std::byte> command, std::uint64_t account = 0);
  // Makes history report from now on that its results are incomplete.
  void FailHistory() { history_.SetStatus({StatusCode::kUnavailable, "the disk is full"}); }
  // Simulates a process restart: the new gateway has an empty response cache.
  void RestartGateway();

  TestKey maker{std::string(64, 'm'), "maker-secret"};
  TestKey taker{std::string(64, 't'), "taker-secret"};
  TestKey reader_only{std::string(64, 'r'), "reader-secret"};
  TestKey disabled{std::string(64, 'd'), "disabled-secret"};
  TestKey admin{std::string(64, 'a'), "admin-secret"};
  TestKey unknown{std::string(64, 'u'), "unknown-secret"};

  SimulatedClock clock{kStartNs};
  FixedKeys keys;
  std::unique_ptr<BinanceGateway> gateway;
  std::unique_ptr<AuditLog> audit;
  std::unique_ptr<AdminGateway> admin_gateway;
  CommandBuilder commands{1};

 private:
  void CreateGateway();
  void StopGateway();
  bool Step();
  [[nodiscard]] std::size_t NextLoop() { return next_loop_++ % trading_.size(); }

  BinanceGatewayConfig config_;
  ClusterMembership* cluster_;
  PartitionView* partition_;
  std::optional<TemporaryDirectory> own_directory_;  // empty if the test provides a directory
  std::string audit_directory_;
  IngressRing command_ring_;
  IngressRing query_ring_;
  EventRing events_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  MemoryHistory history_;
  EchoFeed feed_;
  // One per gateway loop. Without StartLoops, the test's thread runs the loops.
  std::vector<EventRing::Reader*> gateway_readers_;
  std::vector<std::unique_ptr<IoThread>> trading_;
  std::size_t next_loop_ = 0;  // for the next request or connection
  std::int64_t position_ = 0;
  bool hold_ = false;
  bool started_ = false;
};

}  // namespace lockstep
