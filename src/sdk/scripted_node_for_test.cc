#include "sdk/scripted_node_for_test.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <mutex>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/wire.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/Logon.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/NewLeaderEvent.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/ResendEnd.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/Subscribe.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/query_kind.h"
#include "testing/support/loopback.h"

namespace lockstep {
namespace {

constexpr std::size_t kBytes = 1'024;
constexpr std::uint32_t kSymbol = 1;
constexpr std::uint32_t kBase = 2;
constexpr std::uint32_t kQuote = 1;

// `fill` sets the fields and strings; everything else is 0.
template <class Codec, class Fill>
void SendMessage(int connection, Fill fill) {
  std::array<std::byte, kBytes> bytes{};
  Codec codec = Encode<Codec>(bytes.data() + kFrameHeaderBytes, bytes.size() - kFrameHeaderBytes);
  fill(codec);
  const std::size_t length = kMessageHeaderBytes + static_cast<std::size_t>(codec.encodedLength());
  WriteFrameHeader(bytes.data(), length);
  // Ignore errors: the client may have disconnected.
  static_cast<void>(
      send(connection, bytes.data(), kFrameHeaderBytes + length, MSG_NOSIGNAL | MSG_DONTWAIT));
}

template <class Codec>
void PutId(Codec& codec, const RequestId& id) {
  codec.reply().requestIdHigh(id.high).requestIdLow(id.low);
}

void SendReference(int connection, const RequestId& id, const std::string& symbol,
                   bool is_perpetual) {
  for (const auto& [asset, name] : {std::pair{kQuote, "USDT"}, std::pair{kBase, "BTC"}}) {
    SendMessage<sbe::AssetDefinition>(connection, [&](auto& m) {
      PutId(m, id);
      m.asset(asset).scale(8);
      std::memcpy(m.name(), name, std::strlen(name));
    });
  }
  SendMessage<sbe::SymbolDefinition>(connection, [&](auto& m) {
    PutId(m, id);
    m.symbol(kSymbol).baseAsset(kBase).quoteAsset(kQuote).priceScale(2).quantityScale(5);
    m.status(sbe::TradingStatus::TRADING);
    std::memcpy(m.name(), symbol.data(), symbol.size());
  });
  if (is_perpetual) {
    SendMessage<sbe::ContractDefinition>(connection, [&](auto& m) {
      PutId(m, id);
      m.symbol(kSymbol);
    });
  }
  SendMessage<sbe::QueryEnd>(connection, [&](auto& m) {
    PutId(m, id);
    m.rows(is_perpetual ? 4 : 3);
  });
}

void SendReport(int connection, const RequestId& id, std::uint64_t sequence,
                sbe::ExecType::Value type, sbe::OrderStatus::Value status,
                std::uint64_t session = 0) {
  SendMessage<sbe::ExecutionReport>(connection, [&](auto& m) {
    PutId(m, id);
    m.reply().originSession(session);
    m.header().symbol(kSymbol);
    m.reply().privateSequence(sequence);
    m.orderId(ScriptedNode::kOrderId).execType(type).orderStatus(status);
    m.putClientOrderId("", 0).putRequestClientOrderId("", 0);
  });
}

void SendClusterRedirect(int connection, const RequestId& id, std::uint16_t template_id,
                         const std::string& cluster, const ScriptedNode& node) {
  SendMessage<sbe::Redirect>(connection, [&](auto& m) {
    m.requestIdHigh(id.high).requestIdLow(id.low).templateId(template_id).epoch(7);
    m.sbePort(node.port()).restPort(node.web_port()).putHost("127.0.0.1", 9);
    m.putCluster(cluster).putNodes(node.address());
  });
}

}  // namespace

// ---- responses ----

ScriptedRequest::ScriptedRequest(int connection, std::span<const std::byte> message)
    : connection_(connection), template_id_(TemplateIdOf(message)) {
  // All commands and queries begin with the same header.
  auto codec = Decode<sbe::Query>(message);
  id_ = {codec.header().requestIdHigh(), codec.header().requestIdLow()};
}

void ScriptedRequest::Report(std::uint64_t sequence, sbe::ExecType::Value type,
                             sbe::OrderStatus::Value status) const {
  SendReport(connection_, id_, sequence, type, status);
}

void ScriptedRequest::ReportForOtherSession(std::uint64_t sequence) const {
  SendReport(connection_, id_, sequence, sbe::ExecType::NEW, sbe::OrderStatus::NEW, 99);
}

void ScriptedRequest::Reject(sbe::RejectReason::Value reason) const {
  SendMessage<sbe::Reject>(connection_, [&](auto& m) {
    PutId(m, id_);
    m.commandTemplateId(template_id_).reason(reason);
    m.putClientOrderId("", 0);
  });
}

void ScriptedRequest::Replay(sbe::RejectReason::Value reason) const {
  SendMessage<sbe::RequestReplayed>(connection_, [&](auto& m) {
    PutId(m, id_);
    m.reason(reason);
    m.orderId(ScriptedNode::kOrderId).commandTemplateId(template_id_);
    m.orderStatus(sbe::OrderStatus::NEW);
  });
}

void ScriptedRequest::SessionReject(sbe::SessionError::Value error) const {
  SendMessage<sbe::SessionReject>(connection_, [&](auto& m) {
    m.requestIdHigh(id_.high).requestIdLow(id_.low).sessionError(error).templateId(template_id_);
    m.putText("as the script says", 18);
  });
}

void ScriptedRequest::Redirect(std::int64_t term, const ScriptedNode* leader) const {
  SendMessage<sbe::Redirect>(connection_, [&](auto& m) {
    m.requestIdHigh(id_.high).requestIdLow(id_.low).term(term).templateId(template_id_);
    if (leader == nullptr) {
      m.leader(-1).retryAfterMs(50).putHost("", 0);
    } else {
      m.leader(1).sbePort(leader->port()).restPort(leader->web_port()).putHost("127.0.0.1", 9);
    }
    m.putCluster("", 0).putNodes("", 0);
  });
}

void ScriptedRequest::RedirectToCluster(const std::string& cluster,
                                        const ScriptedNode& node) const {
  SendClusterRedirect(connection_, id_, template_id_, cluster, node);
}

void ScriptedRequest::EndSession(sbe::SessionError::Value error) const {
  SendMessage<sbe::SessionReject>(connection_, [&](auto& m) {
    m.sessionError(error).closing(1);
    m.putText("", 0);
  });
}

void ScriptedRequest::CloseConnection() const { shutdown(connection_, SHUT_RDWR); }

// ---- the server ----

ScriptedNode::ScriptedNode(Script script)
    : reservation_(BindPort()), wake_(eventfd(0, EFD_CLOEXEC)), script_(std::move(script)) {
  Listen();
  thread_ = std::thread([this] { Run(); });
  web_ = std::make_unique<testing_support::WebFront>(port_, [this](const HttpRequest& request) {
    const std::lock_guard lock(mutex_);
    const auto known = rest_.find(request.path());
    return known == rest_.end() ? HttpReply{.status = 404, .body = "{}"} : known->second;
  });
}

ScriptedNode::~ScriptedNode() {
  stopping_.store(true);
  eventfd_write(wake_, 1);
  thread_.join();
  CloseAll();
  close(listener_.load());
  close(reservation_);
  close(wake_);
}

std::string ScriptedNode::address() const { return "127.0.0.1:" + std::to_string(port_); }
std::string ScriptedNode::web_address() const { return "127.0.0.1:" + std::to_string(web_port()); }

// Several sockets may be bound to the port as long as only one of them listens.
int ScriptedNode::BindPort() {
  const int bound = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int on = 1;
  setsockopt(bound, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
  port_ = BindToLoopback(bound, port_);
  EXPECT_NE(port_, 0);
  return bound;
}

void ScriptedNode::Listen() {
  const int listener = BindPort();
  EXPECT_EQ(listen(listener, 16), 0);
  listener_.store(listener);
}

void ScriptedNode::SetScript(Script script) {
  const std::lock_guard lock(mutex_);
  script_ = std::move(script);
}

void ScriptedNode::SetRest(const std::string& path, unsigned status, const std::string& body) {
  const std::lock_guard lock(mutex_);
  rest_[path] = {.status = status, .body = body};
}

void ScriptedNode::GoOffline() {
  is_offline_.store(true);
  const int listener = listener_.exchange(-1);
  shutdown(listener, SHUT_RDWR);
  close(listener);
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    shutdown(connection, SHUT_RDWR);
  }
  eventfd_write(wake_, 1);
}

void ScriptedNode::GoOnline() {
  Listen();
  is_offline_.store(false);
  eventfd_write(wake_, 1);
}

void ScriptedNode::NotifyMigration(const std::string& cluster, const ScriptedNode& node) {
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    SendClusterRedirect(connection, subscription_, sbe::Subscribe::sbeTemplateId(), cluster, node);
  }
}

void ScriptedNode::NotifyNewLeader(std::int64_t term, const ScriptedNode* leader) {
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    SendMessage<sbe::NewLeaderEvent>(connection, [&](auto& m) {
      m.term(term);
      if (leader == nullptr) {
        m.leader(-1).putHost("", 0);
      } else {
        m.leader(1).sbePort(leader->port()).restPort(leader->web_port()).putHost("127.0.0.1", 9);
      }
    });
  }
}

void ScriptedNode::PublishReport(std::uint64_t sequence) {
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    SendReport(connection, {}, sequence, sbe::ExecType::CANCELED, sbe::OrderStatus::CANCELED);
  }
}

void ScriptedNode::PublishTrade(std::uint64_t trade_id) {
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    SendMessage<sbe::Trade>(connection, [&](auto& m) {
      m.header().symbol(kSymbol);
      m.tradeId(trade_id).price(100).quantity(1).takerSide(sbe::Side::BUY);
    });
  }
}

void ScriptedNode::PublishDepth(std::uint64_t first_id, std::uint64_t last_id,
                                std::int64_t price_ticks, std::int64_t quantity_lots) {
  const std::lock_guard lock(mutex_);
  for (const int connection : connections_) {
    SendMessage<sbe::DepthUpdate>(connection, [&](auto& m) {
      m.symbol(kSymbol).firstUpdateId(first_id).lastUpdateId(last_id);
      m.snapshot(first_id == 0 ? 1 : 0);
      auto& level = m.levelsCount(1).next();
      level.price(price_ticks).quantity(quantity_lots).side(sbe::Side::BUY);
    });
  }
}

std::vector<RequestId> ScriptedNode::received() const {
  const std::lock_guard lock(mutex_);
  return received_;
}

std::vector<std::byte> ScriptedNode::last_command() const {
  const std::lock_guard lock(mutex_);
  return last_command_;
}

std::size_t ScriptedNode::connections() const {
  const std::lock_guard lock(mutex_);
  return connections_.size();
}

void ScriptedNode::CloseAll() {
  const std::lock_guard lock(mutex_);
  for (const int connection : std::exchange(connections_, {})) {
    close(connection);
  }
}

void ScriptedNode::Run() {
  while (!stopping_.load()) {
    std::vector<pollfd> waits = {{.fd = wake_, .events = POLLIN, .revents = 0},
                                 {.fd = listener_.load(), .events = POLLIN, .revents = 0}};
    {
      const std::lock_guard lock(mutex_);
      for (const int connection : connections_) {
        waits.push_back({.fd = connection, .events = POLLIN, .revents = 0});
      }
    }
    poll(waits.data(), waits.size(), -1);
    if (waits[0].revents != 0) {
      eventfd_t ignored = 0;
      eventfd_read(wake_, &ignored);
    }
    if ((waits[1].revents & POLLIN) != 0 && !is_offline_.load()) {
      Accept();
    }
    for (std::size_t i = 2; i < waits.size(); ++i) {
      if (waits[i].revents != 0 && !Serve(waits[i].fd)) {
        const std::lock_guard lock(mutex_);
        std::erase(connections_, waits[i].fd);
        close(waits[i].fd);
      }
    }
  }
}

void ScriptedNode::Accept() {
  const int connection = accept4(listener_.load(), nullptr, nullptr, SOCK_CLOEXEC);
  if (connection < 0) {
    return;
  }
  const std::lock_guard lock(mutex_);
  if (is_offline_.load()) {  // accepted before GoOffline, which did not close it
    close(connection);
    return;
  }
  SendMessage<sbe::Challenge>(connection, [](auto& m) { m.heartbeatIntervalMs(5'000); });
  connections_.push_back(connection);
}

bool ScriptedNode::Serve(int connection) {
  std::array<std::byte, kFrameHeaderBytes> header{};
  if (recv(connection, header.data(), header.size(), MSG_WAITALL) !=
      static_cast<ssize_t>(header.size())) {
    return false;
  }
  std::vector<std::byte> message(ReadFrameHeader(header).length - kFrameHeaderBytes);
  if (recv(connection, message.data(), message.size(), MSG_WAITALL) !=
      static_cast<ssize_t>(message.size())) {
    return false;
  }
  HandleMessage(connection, message);
  return true;
}

void ScriptedNode::RespondToQuery(int connection, std::span<const std::byte> message) {
  auto query = Decode<sbe::Query>(message);
  const RequestId id = ScriptedRequest(connection, message).id();
  if (query.kind() == static_cast<std::uint8_t>(QueryKind::kReference)) {
    const std::lock_guard lock(mutex_);
    return SendReference(connection, id, symbol_, is_perpetual_);
  }
  if (query.kind() == static_cast<std::uint8_t>(QueryKind::kOpenOrders)) {
    SendReport(connection, id, 0, sbe::ExecType::STATUS, sbe::OrderStatus::NEW);
  } else if (query.kind() == static_cast<std::uint8_t>(QueryKind::kPositions)) {
    SendMessage<sbe::HoldingRow>(connection, [&](auto& m) {
      PutId(m, id);
      m.header().symbol(kSymbol);
      m.side(sbe::HoldingSide::LONG).quantity(100);
    });
  } else {
    SendMessage<sbe::BalanceRow>(connection, [&](auto& m) {
      PutId(m, id);
      m.asset(kQuote).free(100);
    });
  }
  if (interrupts_query_.exchange(false)) {
    shutdown(connection, SHUT_RDWR);
    return;
  }
  SendMessage<sbe::QueryEnd>(connection, [&](auto& m) {
    PutId(m, id);
    m.rows(1);
  });
}

void ScriptedNode::HandleMessage(int connection, std::span<const std::byte> message) {
  const std::uint16_t template_id = TemplateIdOf(message);
  if (auto logon = As<sbe::Logon, 1>(message)) {
    if (refuses_logons_.load()) {
      return SendMessage<sbe::SessionReject>(connection, [](auto& m) {
        m.sessionError(sbe::SessionError::BAD_CREDENTIALS).closing(1);
        m.putText("", 0);
      });
    }
    SendMessage<sbe::LogonAck>(connection,
                               [](auto& m) { m.account(7).heartbeatIntervalMs(5'000); });
    if (logon->resend() != 0) {
      SendMessage<sbe::ResendEnd>(connection, [](auto&) {});
    }
    return;
  }
  if (auto subscribe = As<sbe::Subscribe>(message)) {
    SendMessage<sbe::SubscribeAck>(connection, [&](auto& m) {
      m.symbol(subscribe->symbol()).kind(subscribe->kind()).unsubscribe(subscribe->unsubscribe());
    });
    const std::lock_guard lock(mutex_);
    subscription_ = {subscribe->requestIdHigh(), subscribe->requestIdLow()};
    subscriptions_ += subscribe->unsubscribe() == 0 ? 1U : 0U;
    return;
  }
  if (template_id >= sbe::Challenge::sbeTemplateId()) {
    return;  // a heartbeat
  }
  const ScriptedRequest request(connection, message);
  if (template_id == sbe::Query::sbeTemplateId()) {
    RespondToQuery(connection, message);
    ++queries_;
    return;
  }
  Script script;
  {
    const std::lock_guard lock(mutex_);
    received_.push_back(request.id());
    last_command_.assign(message.begin(), message.end());
    script = script_;
  }
  if (script) {
    script(request);
  }
}

}  // namespace lockstep
