// One connection of the binary protocol, from connect to close.
//
// Use: Connect → Logon → Send or Queue+Flush, and Receive in a loop. Any number of commands may be
// pipelined. While the server accepts no more bytes, Flush reads its messages, so that the two
// sides never deadlock. Receive and Flush also handle heartbeats: call one of them at least once
// per heartbeat interval.
// Errors: kIoError (the connection has failed or ended; close it), kUnavailable (timeout; nothing
// is lost), kInvalidArgument (invalid arguments, or the server rejected the request; the message
// contains the reason).
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "base/status.h"
#include "client/client_host.h"
#include "client/credentials.h"

namespace lockstep {

struct LogonOptions {
  std::uint8_t cancel_on_disconnect = 0;  // as in the Logon message
  // Requests a resend of the private events after `last_private_sequence`.
  bool resend = false;
  std::uint64_t last_private_sequence = 0;
  // Announces that the caller uses the flag kCommandResumes (protocol/request_window.h).
  bool begins_again = false;
};

struct LogonResponse {
  std::uint64_t account = 0;
  std::uint64_t session = 0;
  std::uint64_t private_sequence = 0;
  std::uint32_t permissions = 0;
};

class SbeClient {
 public:
  // `address`: any form that ParseAddress accepts; tls:// for TLS, http:// or https:// for a
  // WebSocket. Waits for the server's challenge.
  [[nodiscard]] static Result<std::unique_ptr<SbeClient>> Connect(const std::string& address,
                                                                  std::int64_t timeout_ms = 5'000);
  // Connect and Logon. `response` may be null.
  [[nodiscard]] static Result<std::unique_ptr<SbeClient>> ConnectAs(
      const std::string& address, const Credentials& credentials,
      LogonResponse* response = nullptr);
  // Starts a non-blocking connection: Queue, Flush, SendLogon and Receive(0) return immediately. If
  // HasUnsent is true, call Flush again when fd() is writable. Receive returns the Challenge and
  // the logon response like any other message. `host` must outlive the connection.
  [[nodiscard]] static Result<std::unique_ptr<SbeClient>> Begin(
      const std::string& address, const ClientHost& host = ClientHost::ThisMachine());
  ~SbeClient();
  SbeClient(const SbeClient&) = delete;
  SbeClient& operator=(const SbeClient&) = delete;

  [[nodiscard]] Result<LogonResponse> Logon(const Credentials& credentials,
                                            const LogonOptions& options = {},
                                            std::int64_t timeout_ms = 5'000);

  // The first half of Logon. Receive must have returned the Challenge.
  [[nodiscard]] Status SendLogon(const Credentials& credentials, const LogonOptions& options = {});

  // Frames one message and buffers it until Flush, or until about 64 KiB are buffered.
  [[nodiscard]] Status Queue(std::span<const std::byte> message);
  [[nodiscard]] Status Flush();
  [[nodiscard]] Status Send(std::span<const std::byte> message);

  // Returns the next message except heartbeats, with its message header. It is valid until the next
  // call on this object. If no message has arrived, calls Flush and waits. A timeout of 0 does not
  // block.
  [[nodiscard]] Result<std::span<const std::byte>> Receive(std::int64_t timeout_ms);

  // Requests a Heartbeat from the server to measure the round trip. A second Ping replaces a
  // pending one.
  [[nodiscard]] Status Ping();
  // Returns the time from the last Ping until Receive read its response, only once. nullopt: there
  // is no new response.
  std::optional<std::int64_t> TakeRoundTripNs();

  [[nodiscard]] bool HasUnsent() const;
  // Monotonic time of the last received bytes, including heartbeats; 0: none yet.
  [[nodiscard]] std::int64_t last_received_ns() const;

  // Readable when new bytes have arrived. Receive may also return messages that are already
  // buffered.
  [[nodiscard]] int fd() const;

 private:
  class Impl;
  explicit SbeClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
