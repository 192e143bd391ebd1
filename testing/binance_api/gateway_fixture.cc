#include "testing/binance_api/gateway_fixture.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <future>
#include <span>

#include "auth/crypto/base64.h"
#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "base/hex.h"
#include "base/limits.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/support/bitcoin_market.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kMaker = 1;
constexpr std::uint64_t kTaker = 2;
constexpr std::uint64_t kOperator = 9;

class TestRequest final : public HttpRequest {
 public:
  struct Fields {
    HttpMethod method = HttpMethod::kGet;
    std::string_view path;
    std::string_view query;
    std::string_view body;
    std::string_view api_key;
    std::string_view time_unit;
    std::int64_t received_ns = 0;
    std::size_t loop = 0;
  };
  explicit TestRequest(const Fields& fields) : fields_(fields) {}

  [[nodiscard]] HttpMethod method() const override { return fields_.method; }
  [[nodiscard]] std::string_view path() const override { return fields_.path; }
  [[nodiscard]] std::string_view query() const override { return fields_.query; }
  [[nodiscard]] std::string_view body() const override { return fields_.body; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    if (name == (fields_.api_key.starts_with("Bearer ") ? "Authorization" : "X-MBX-APIKEY")) {
      return fields_.api_key;
    }
    return name == "X-MBX-TIME-UNIT" ? fields_.time_unit : std::string_view();
  }
  [[nodiscard]] std::string_view peer_address() const override { return "10.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return fields_.received_ns; }
  [[nodiscard]] std::size_t loop() const override { return fields_.loop; }

 private:
  Fields fields_;
};

class TestResponder final : public HttpResponder {
 public:
  explicit TestResponder(std::shared_ptr<TestResponse> response) : response_(std::move(response)) {}
  void Send(HttpReply reply) override {
    EXPECT_EQ(response_->status, 0U) << "responded twice";
    response_->status = reply.status;
    response_->body = std::move(reply.body);
    for (auto& [name, value] : reply.headers) {
      response_->headers.emplace_back(name, std::move(value));
    }
  }

 private:
  std::shared_ptr<TestResponse> response_;
};

struct Ed25519Pair {
  Ed25519PublicKey public_key{};
  std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret_key{};
};

Ed25519Pair Ed25519Of(const TestKey& key) {
  Ed25519Pair pair;
  EXPECT_EQ(key.secret.size(), crypto_sign_ed25519_SEEDBYTES);
  crypto_sign_ed25519_seed_keypair(reinterpret_cast<unsigned char*>(pair.public_key.data()),
                                   pair.secret_key.data(),
                                   reinterpret_cast<const unsigned char*>(key.secret.data()));
  return pair;
}

std::string Signature(std::string_view text, const TestKey& key) {
  if (key.by_ed25519) {
    Ed25519Signature signature{};
    crypto_sign_ed25519_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                                 reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                 Ed25519Of(key).secret_key.data());
    return Base64Encode(signature, Base64Form::kStandard);
  }
  const HmacSha256Key hmac(std::as_bytes(std::span(key.secret)));
  return HexEncode(hmac.Sign({std::as_bytes(std::span(text))}));
}

bool InQuery(HttpMethod method) {
  return method == HttpMethod::kGet || method == HttpMethod::kDelete;
}

}  // namespace

void FixedKeys::Add(const TestKey& key, AccountId account, std::uint32_t permissions, bool enabled,
                    AddressList addresses) {
  ++generation_;
  std::erase_if(keys_, [&](const auto& entry) { return entry.first == key.api_key; });
  auto record = std::make_shared<KeyRecord>(account, permissions, enabled, key.secret);
  record->addresses = std::move(addresses);
  if (key.by_ed25519) {
    record->ed25519 = std::make_unique<const Ed25519PublicKey>(Ed25519Of(key).public_key);
  }
  keys_.emplace_back(key.api_key, std::move(record));
}

std::shared_ptr<const KeyRecord> FixedKeys::Find(std::string_view api_key) const {
  for (const auto& [name, record] : keys_) {
    if (name == api_key) {
      return record;
    }
  }
  return tokens.Find(api_key);
}

void EchoFeed::Ask(MarketQuery query, std::function<void(std::string)> response) {
  std::string text = "{\"kind\":" + std::to_string(static_cast<int>(query.kind)) + ",\"symbols\":[";
  for (const SymbolId symbol : query.symbols) {
    text += (text.back() == '[' ? "" : ",") + std::to_string(symbol.value());
  }
  text += "],\"array\":" + std::to_string(query.as_array ? 1 : 0) +
          ",\"limit\":" + std::to_string(query.limit) + "}";
  response(text);
}

std::string TestResponse::Header(std::string_view name) const {
  for (const auto& [key, value] : headers) {
    if (key == name) {
      return value;
    }
  }
  return {};
}

std::string TestSocket::Take() {
  if (texts.empty()) {
    return {};
  }
  std::string text = std::move(texts.front());
  texts.pop_front();
  return text;
}

BinanceFixture::BinanceFixture(const BinanceGatewayConfig& config, std::string audit_directory,
                               ClusterMembership* cluster, PartitionView* partition,
                               std::size_t loops)
    : config_(config),
      cluster_(cluster),
      partition_(partition),
      audit_directory_(std::move(audit_directory)),
      command_ring_(std::size_t{1} << 16U),
      query_ring_(std::size_t{1} << 16U),
      events_(std::size_t{1} << 20U, INT64_MAX, [] {}),
      engine_(EngineLimits::ForTests(), events_),
      driver_(engine_, events_, clock),
      history_(events_.Attach()) {
  for (std::size_t i = 0; i < loops; ++i) {
    gateway_readers_.push_back(&events_.Attach());
  }
  constexpr std::uint32_t kTrader = kPermissionRead | kPermissionTrade;
  keys.Add(maker, AccountId(kMaker), kTrader);
  keys.Add(taker, AccountId(kTaker), kTrader);
  keys.Add(reader_only, AccountId(kTaker), kPermissionRead);
  keys.Add(disabled, AccountId(kTaker), kTrader, false);
  keys.Add(admin, AccountId(kOperator), kPermissionRead | kPermissionAdmin);
  if (audit_directory_.empty()) {
    audit_directory_ = own_directory_.emplace().path();
  }
  CreateGateway();
  driver_.OnLeadership(1, 0);
  CreateBitcoinMarket(
      commands, [this](auto command) { Apply(command); },
      {.maker_fee_ppm = 1'000, .taker_fee_ppm = 1'000, .min_notional = 500'000'000});
  std::uint64_t number = 0;
  for (const std::uint64_t account : {kMaker, kTaker}) {
    Apply(commands.CreateAccount(account));
    Apply(commands.Deposit(account, 1, 100'000'000'000'000, 1, ++number));
    Apply(commands.Deposit(account, 2, 10'000'000'000, 1, ++number));
  }
}

BinanceFixture::~BinanceFixture() { StopGateway(); }

// The audit log posts its last results to the loop, so the loop must still exist.
void BinanceFixture::StopGateway() {
  for (const auto& loop : trading_) {
    loop->Stop();
  }
  audit.reset();
  admin_gateway.reset();
  gateway.reset();
}

std::vector<IoThread*> BinanceFixture::StartLoops() {
  started_ = true;
  std::vector<IoThread*> loops;
  for (const auto& loop : trading_) {
    loop->Start();
    loops.push_back(loop.get());
  }
  return loops;
}

void BinanceFixture::CreateGateway() {
  StopGateway();
  trading_.clear();
  std::vector<BinanceGateway::Loop> loops;
  for (EventRing::Reader* const reader : gateway_readers_) {
    trading_.push_back(std::make_unique<IoThread>());
    loops.push_back({.reader = *reader, .trading = *trading_.back()});
  }
  gateway = std::make_unique<BinanceGateway>(
      config_,
      BinanceGateway::Dependencies{.clock = clock,
                                   .keys = keys,
                                   .commands = command_ring_,
                                   .queries = query_ring_,
                                   .reader = loops.front().reader,
                                   .feed = feed_,
                                   .history = history_,
                                   .trading = loops.front().trading,
                                   .cluster = cluster_,
                                   .engine_position = [this] { return driver_.applied_position(); },
                                   .partition = partition_,
                                   .more_loops = {loops.begin() + 1, loops.end()}});
  auto opened = AuditLog::Open(audit_directory_ + "/audit.log", clock);
  ASSERT_TRUE(opened) << opened.error().message();
  audit = std::move(*opened);
  admin_gateway =
      std::make_unique<AdminGateway>(AdminGateway::Dependencies{.clock = clock,
                                                                .keys = keys,
                                                                .audit = *audit,
                                                                .shared = gateway->shared(),
                                                                .trading = *trading_.front()});
}

void BinanceFixture::RestartGateway() {
  CreateGateway();
  // In production, replaying the log delivers the definitions. Here they are queried.
  engine_.Query(commands.Query(QueryKind::kReference));
  events_.Publish();
  Run();
}

void BinanceFixture::Apply(std::span<const std::byte> command, std::uint64_t account) {
  std::array<std::byte, limits::kMaxBatchBytes> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(1, 1, static_cast<std::uint64_t>(position_ + 1));
  if (account != 0) {
    Decode<sbe::NewOrder>(command).header().account(account);
  }
  ASSERT_TRUE(builder.Add(command));
  ++position_;
  driver_.Apply(position_, clock.WallNs(), builder.Finish());
  Run();
}

std::size_t BinanceFixture::ApplyWithoutRunning() {
  std::vector<std::vector<std::byte>> taken;
  command_ring_.Read(
      [&](std::span<const std::byte> message) {
        taken.emplace_back(message.begin(), message.end());
        return true;
      },
      SIZE_MAX);
  for (const auto& message : taken) {
    std::array<std::byte, limits::kMaxBatchBytes> buffer{};
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(position_ + 1));
    EXPECT_TRUE(builder.Add(message));
    ++position_;
    driver_.Apply(position_, clock.WallNs(), builder.Finish());
  }
  return taken.size();
}

bool BinanceFixture::Step() {
  const std::size_t taken = hold_ ? 0 : ApplyWithoutRunning();
  const std::size_t queries = query_ring_.Read(
      [&](std::span<const std::byte> message) {
        engine_.Query(message);
        events_.Publish();
        return true;
      },
      SIZE_MAX);
  const bool any_events = history_.Poll();
  std::size_t handlers = 0;
  for (const auto& loop : trading_) {
    handlers += started_ ? 0 : loop->Turn();
  }
  return taken != 0 || queries != 0 || any_events || handlers != 0;
}

std::size_t BinanceFixture::DropCommands() {
  return command_ring_.Read([](std::span<const std::byte>) { return true; }, SIZE_MAX);
}

void BinanceFixture::BeginTerm(std::int64_t term, std::uint64_t ended_epoch, std::int32_t leader) {
  std::byte* at = events_.Claim(limits::kMaxEventBytes);
  auto event = Encode<sbe::LeadershipTerm>(at, limits::kMaxEventBytes);
  event.position(position_).term(term).endedTenure(ended_epoch).leader(leader).reserved(0);
  events_.Commit(kMessageHeaderBytes + event.encodedLength());
  events_.Publish();
  Run();
}

void BinanceFixture::Run() {
  while (Step()) {
  }
}

// The loop always has a timer due soon, so waiting for the audit log's writer cannot block.
void BinanceFixture::RunUntilResponse(const TestResponse& response) {
  for (int i = 0; i < 10'000 && response.status == 0; ++i) {
    WaitForTimer();
    Run();
  }
}

std::vector<std::string> BinanceFixture::AuditLines() {
  std::promise<std::vector<std::string>> read;
  audit->Read(1, SIZE_MAX, [&](const Result<std::vector<std::string>>& lines) {
    read.set_value(lines.value_or(std::vector<std::string>{}));
  });
  return read.get_future().get();
}

void BinanceFixture::WaitForTimer() {
  trading_.front()->Turn(true);
  // Each loop has the same timers.
  for (std::size_t i = 1; i < trading_.size(); ++i) {
    trading_[i]->Turn();
  }
}

std::string BinanceFixture::Sign(const std::string& query, const TestKey& key) const {
  return SignAt(clock.WallNs() / 1'000'000, query, key);
}

std::string BinanceFixture::SignAt(std::int64_t timestamp, const std::string& query,
                                   const TestKey& key) {
  const std::string text =
      query + (query.empty() ? "" : "&") + "timestamp=" + std::to_string(timestamp);
  return text + "&signature=" + Signature(text, key);
}

TestResponse BinanceFixture::Signed(HttpMethod method, std::string_view path,
                                    const std::string& query, const TestKey& key) {
  const std::string text = Sign(query, key);
  return InQuery(method) ? Send(method, path, text, {}, key.api_key)
                         : Send(method, path, {}, text, key.api_key);
}

std::shared_ptr<TestResponse> BinanceFixture::Start(HttpMethod method, std::string_view path,
                                                    std::string_view query, std::string_view body,
                                                    std::string_view api_key,
                                                    std::string_view time_unit) {
  auto response = std::make_shared<TestResponse>();
  const TestRequest request({.method = method,
                             .path = path,
                             .query = query,
                             .body = body,
                             .api_key = api_key,
                             .time_unit = time_unit,
                             .received_ns = clock.WallNs(),
                             .loop = path.starts_with("/admin") ? 0 : NextLoop()});
  const auto responder = std::make_shared<TestResponder>(response);
  if (auto rejected = gateway->Refuse(request)) {
    responder->Send(std::move(*rejected));
    return response;
  }
  HttpHandler& handler = path.starts_with("/admin") ? admin_gateway->handler() : gateway->rest();
  handler.Handle(request, responder);
  // If another loop owns the account, the request travels there and back.
  if (trading_.size() > 1) {
    for (const auto& loop : trading_) {
      loop->Turn();
    }
    trading_[request.loop()]->Turn();
  }
  return response;
}

TestResponse BinanceFixture::Send(HttpMethod method, std::string_view path, std::string_view query,
                                  std::string_view body, std::string_view api_key,
                                  std::string_view time_unit) {
  const auto response = Start(method, path, query, body, api_key, time_unit);
  Run();
  if (path.starts_with("/admin")) {
    RunUntilResponse(*response);
  }
  return *response;
}

std::unique_ptr<TestSocket> BinanceFixture::Connect(std::string_view query,
                                                    std::string_view api_key,
                                                    std::string_view path) {
  auto socket = std::make_unique<TestSocket>();
  socket->loop_index = NextLoop();
  const TestRequest request({.method = HttpMethod::kGet,
                             .path = path,
                             .query = query,
                             .body = {},
                             .api_key = api_key,
                             .time_unit = {},
                             .received_ns = clock.WallNs(),
                             .loop = socket->loop_index});
  if (const auto rejection = gateway->websocket_api().Refuse(request)) {
    socket->rejected_with = rejection->status;
    return socket;
  }
  socket->session = gateway->websocket_api().Open(request, *socket);
  return socket;
}

void BinanceFixture::SendText(TestSocket& socket, const std::string& text) {
  socket.session->OnText(text, clock.WallNs());
  Run();
}

std::string BinanceFixture::SignedParams(std::vector<std::pair<std::string, std::string>> members,
                                         const TestKey& key) const {
  members.emplace_back("apiKey", '"' + key.api_key + '"');
  members.emplace_back("timestamp", std::to_string(clock.WallNs() / 1'000'000));
  std::ranges::sort(members);
  std::string payload;
  std::string json = "{";
  for (const auto& [name, value] : members) {
    const bool quoted = value.starts_with('"');
    payload += (payload.empty() ? "" : "&") + name + "=" +
               (quoted ? value.substr(1, value.size() - 2) : value);
    json += '"' + name + "\":" + value + ',';
  }
  return json + "\"signature\":\"" + Signature(payload, key) + "\"}";
}

}  // namespace lockstep
