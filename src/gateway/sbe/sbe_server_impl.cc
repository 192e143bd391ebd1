#include "gateway/sbe/sbe_server_impl.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <future>
#include <string_view>
#include <utility>

#include "base/os/descriptor_limit.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "lockstep_sbe/SessionError.h"
#include "net/address_list.h"

namespace lockstep {

SbeServer::Impl::Impl(const SbeServerConfig& config, const Clock& clock, const KeyStore& keys,
                      IngressRing& commands, IngressRing& queries,
                      const std::vector<EventRing::Reader*>& readers, MarketDataFeed* market_data,
                      AuditLog* audit, ClusterMembership* cluster, PartitionView* partition)
    : config_(config),
      services_{.config = config_,
                .clock = clock,
                .keys = keys,
                .commands = commands,
                .queries = queries,
                .market_data = market_data,
                .audit = audit,
                .cluster = cluster,
                .partition = partition,
                .counters = counters_,
                .cluster_counters = cluster_counters_,
                .port_counters = port_counters_} {
  // Session ids start at the current time, so a logged reply to a session from before this node's
  // restart matches no current session.
  const auto now = static_cast<std::uint64_t>(clock.WallNs());
  for (EventRing::Reader* const reader : readers) {
    loops_.push_back(std::make_unique<SbeLoop>(
        services_, *reader,
        SbeLoop::SessionIds{.first = now + loops_.size(), .step = readers.size()}));
    if (!config_.cores.empty()) {
      loops_.back()->thread().PollOn(config_.cores.at(loops_.size() - 1));
    }
  }
}

Status SbeServer::Impl::Listen() {
  const GatewayLimits& limits = config_.limits;
  auto listener = Listener::Open(
      {.address = config_.address,
       .port = config_.port,
       .max_connections = limits.max_connections,
       .max_connections_per_address = limits.max_connections_per_address,
       .certificate = config_.tls,
       .handshaker = {.thread_name = "sbe tls", .timeout_ns = limits.logon_timeout_ns},
       .evicts = config_.shares != nullptr && config_.shares->limits().sessions != 0},
      port_thread(), port_counters_,
      [this](AcceptedSocket accepted) { OnAccepted(std::move(accepted)); });
  if (!listener) {
    return listener.error();
  }
  listener_ = std::move(*listener);
  port_ = listener_->port();
  port_thread().Post([this] {
    is_listening_ = true;
    listener_->Start();
  });
  return Status::Ok();
}

void SbeServer::Impl::StopListening() {
  if (is_listening_) {
    listener_->Close();
    is_listening_ = false;
  }
}

Result<FileDescriptor> SbeServer::Impl::Connect(const std::string& peer_address) {
  if (const auto peer = ParseAddressRange(peer_address); !peer) {
    return std::unexpected(peer.error());
  }
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, ends.data()) != 0) {
    return std::unexpected(IoError("a connection within the process", "socketpair", errno));
  }
  FileDescriptor client_end(ends[1]);
  if (IsReservedDescriptor(ends[1])) {
    close(ends[0]);
    return std::unexpected(IoError("a connection within the process", "socketpair", EMFILE));
  }
  // Shared, because posted work must be copyable.
  port_thread().Post([this, peer_address, server_end = std::make_shared<FileDescriptor>(ends[0])] {
    if (is_listening_) {
      listener_->Admit(std::move(*server_end), peer_address);
    }
  });
  return client_end;
}

void SbeServer::Impl::OnAccepted(AcceptedSocket accepted) {
  if (!is_listening_) {
    return;  // its TLS handshake finished after the port was closed
  }
  if (!accepted.slot.granted()) {
    RejectConnection(std::move(accepted));
    return;
  }
  Count(counters_.connections_accepted);
  loops_[next_loop_]->Serve(std::move(accepted));
  next_loop_ = (next_loop_ + 1) % loops_.size();
}

void SbeServer::Impl::RejectConnection(AcceptedSocket accepted) {
  Count(counters_.connections_refused);
  const bool is_full = accepted.slot.reached() == ConnectionLimits::Limit::kTotal;
  const FramedMessage reject =
      MakeSessionReject({.request_id = {},
                         .error = sbe::SessionError::TOO_MANY_CONNECTIONS,
                         .template_id = 0,
                         .closing = true,
                         .retry_after_ms = 1'000,
                         .text = is_full ? "too many connections to this gateway"
                                         : "too many connections from this address"});
  const std::span<const std::byte> bytes = reject.bytes();
  CloseWithMessage(std::move(accepted),
                   {reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

bool SbeServer::Impl::Drain(std::int64_t timeout_ns) {
  port_thread().Post([this] { StopListening(); });
  std::vector<std::future<void>> drained;
  drained.reserve(loops_.size());
  for (const auto& loop : loops_) {
    drained.push_back(loop->Drain());
  }
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::nanoseconds(timeout_ns);
  const bool in_time = std::ranges::all_of(drained, [&](const std::future<void>& one) {
    return one.wait_until(deadline) == std::future_status::ready;
  });
  Stop();
  return in_time;
}

void SbeServer::Impl::Stop() {
  port_thread().Post([this] { StopListening(); });
  for (const auto& loop : loops_) {
    loop->Stop();
  }
  listener_.reset();
}

}  // namespace lockstep
