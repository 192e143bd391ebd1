// The connection to one node of a cluster. It connects and logs on without blocking. Its owner
// decides when to close it and when to reconnect.
//
// With NodeTransport::kEither the link tries the binary port first. If that port does not respond,
// it tries a WebSocket on the HTTP port, and keeps alternating. While on a WebSocket, it regularly
// probes the binary port.
// Threads: one at a time.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>

#include "base/status.h"
#include "client/client_host.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

// The addresses of a node. One may be empty, if it is unknown or the node lacks that port.
struct NodeAddresses {
  NodeAddresses(std::string sbe_address, std::string web_address = {})
      : sbe(std::move(sbe_address)), web(std::move(web_address)) {}

  std::string sbe;  // its binary port: host:port
  std::string web;  // its HTTP port: host:port, http://host:port or https://host:port

  [[nodiscard]] bool IsSameNode(const NodeAddresses& other) const;
};

enum class NodeTransport : std::uint8_t { kBinaryPort, kWebSocket, kEither };

class NodeLink {
 public:
  // `host` must outlive the link.
  NodeLink(NodeAddresses addresses, NodeTransport transport,
           const ClientHost& host = ClientHost::ThisMachine())
      : addresses_(std::move(addresses)), transport_(transport), host_(&host) {}

  [[nodiscard]] const NodeAddresses& addresses() const { return addresses_; }
  // Adds the addresses that were unknown.
  void MergeAddresses(const NodeAddresses& more);
  // The address to show in messages.
  [[nodiscard]] const std::string& address() const {
    return addresses_.sbe.empty() ? addresses_.web : addresses_.sbe;
  }
  // The session id that the node assigned at logon.
  [[nodiscard]] std::uint64_t session() const { return session_; }
  // Whether the current connection uses a WebSocket.
  [[nodiscard]] bool is_over_web() const { return is_over_web_; }
  [[nodiscard]] bool IsClosed() const { return connection_ == nullptr; }
  // The logon is complete and the missed events have arrived, so commands may be sent.
  [[nodiscard]] bool IsReady() const { return state_ == State::kReady; }
  [[nodiscard]] bool IsResending() const { return state_ == State::kResending; }
  // The owner marks a link whose messages it is still using, and calls Close afterwards.
  void MarkForClose() { is_marked_for_close_ = true; }
  [[nodiscard]] bool IsMarkedForClose() const { return is_marked_for_close_; }
  // Monotonic time of the last received bytes, or of opening the connection. Requires !IsClosed().
  [[nodiscard]] std::int64_t last_heard_ns() const {
    return std::max(opened_ns_, connection_->last_received_ns());
  }
  // Do not connect before this time.
  [[nodiscard]] std::int64_t next_try_ns() const { return next_try_ns_; }

  // Whether connecting has timed out. Requires !IsClosed() and !IsReady().
  [[nodiscard]] bool IsOverdue(std::int64_t now_ns) const;
  // Whether the connection uses a WebSocket although the binary port is reachable. The next
  // connection then uses the binary port. Call this regularly.
  [[nodiscard]] bool HasBetterTransport(std::int64_t now_ns);

  // Starts to connect. Returns false if the address is invalid or unknown. Requires IsClosed().
  [[nodiscard]] bool Open(std::int64_t now_ns);
  void Close(std::int64_t next_try_ns);

  // Returns the next message like SbeClient::Receive(0), including LogonAck and ResendEnd, which
  // the link also handles itself. Calls `logon` when the server's challenge arrives. Requires
  // !IsClosed().
  [[nodiscard]] Result<std::span<const std::byte>> Receive(
      const Credentials& credentials, const std::function<LogonOptions()>& logon);
  [[nodiscard]] SbeClient& connection() { return *connection_; }

  // Whether the node still responds. Call this regularly, because the connection stays open when a
  // node is paused or the network is down. Requires IsReady().
  [[nodiscard]] bool IsAlive(std::int64_t now_ns);

  // Why there is no connection, or why the server closed the last one; empty: unknown.
  [[nodiscard]] const std::string& refusal() const { return refusal_; }

 private:
  enum class State : std::uint8_t { kClosed, kOpening, kResending, kReady };

  void UpdateState(std::span<const std::byte> message);
  [[nodiscard]] bool HasBothTransports() const {
    return transport_ == NodeTransport::kEither && !addresses_.sbe.empty() &&
           !addresses_.web.empty();
  }
  // The node has not sent anything on this connection.
  [[nodiscard]] bool IsSilent() const {
    return state_ == State::kOpening && connection_->last_received_ns() == 0;
  }

  NodeAddresses addresses_;
  const NodeTransport transport_;
  const ClientHost* const host_;
  bool prefers_web_ = false;  // with both transports: the next connection uses the WebSocket
  bool is_over_web_ = false;
  std::unique_ptr<SbeClient> connection_;
  std::unique_ptr<SbeClient> probe_;  // checks whether the binary port responds
  std::int64_t probed_ns_ = 0;
  State state_ = State::kClosed;
  std::uint64_t session_ = 0;
  bool resend_wanted_ = false;
  bool is_marked_for_close_ = false;
  std::int64_t opened_ns_ = 0;
  std::int64_t next_try_ns_ = 0;
  std::int64_t pinged_ns_ = 0;  // when the pending ping was sent; 0: none
  std::string refusal_;
};

}  // namespace lockstep
