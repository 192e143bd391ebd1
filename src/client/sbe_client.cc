#include "client/sbe_client.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "client/logon_proof.h"
#include "client/wire.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/Logon.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/SessionReject.h"
#include "protocol/frame.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

// Large enough to send pipelined commands in few system calls, small enough to stay in cache.
constexpr std::size_t kFlushAtBytes = 65'536;
constexpr std::size_t kMessageReadBytes = 262'144;
// Treat a server that accepts no bytes for this long as dead.
constexpr std::int64_t kFlushTimeoutMs = 30'000;

}  // namespace

class SbeClient::Impl {
 public:
  Impl(const ClientHost& host, std::unique_ptr<ByteStream> stream, bool is_blocking)
      : clock_(host.clock()), stream_(std::move(stream)), is_blocking_(is_blocking) {}

  Status AwaitChallenge(std::int64_t timeout_ms);
  Result<LogonResponse> Logon(const Credentials& credentials, const LogonOptions& options,
                              std::int64_t timeout_ms);
  Status SendLogon(const Credentials& credentials, const LogonOptions& options);
  Status Queue(std::span<const std::byte> message);
  Status Flush();
  Result<std::span<const std::byte>> Receive(std::int64_t timeout_ms);
  Status Ping();
  [[nodiscard]] bool HasUnsent() const { return out_sent_ < out_.size() || stream_->HasUnsent(); }
  [[nodiscard]] std::int64_t last_received_ns() const { return last_received_ns_; }
  std::optional<std::int64_t> TakeRoundTripNs() { return std::exchange(round_trip_ns_, {}); }
  [[nodiscard]] int fd() const { return stream_->fd(); }

 private:
  // Returns the next complete message in the buffer; nullopt: more must be read.
  Result<std::optional<std::span<const std::byte>>> NextBuffered();
  Result<std::size_t> ReadSome();
  // Sends as much as the kernel accepts now.
  Status WriteSome();
  // Updates the connection's state from a message before the caller gets it.
  void UpdateState(std::span<const std::byte> message);
  // Sends a Heartbeat when nothing has been sent for an interval.
  void KeepAlive();
  void QueueHeartbeat(bool echo);
  // Returns true if `message` is a Heartbeat, which the caller does not get.
  bool HandleHeartbeat(std::span<const std::byte> message);

  const Clock& clock_;
  const std::unique_ptr<ByteStream> stream_;
  const bool is_blocking_;
  bool is_logged_on_ = false;
  std::array<std::byte, 32> challenge_{};
  std::int64_t heartbeat_interval_ns_ = 1'000 * kNsPerMs;
  std::int64_t last_sent_ns_ = 0;
  std::int64_t last_received_ns_ = 0;
  std::int64_t ping_sent_ns_ = 0;  // 0: no ping is pending
  std::optional<std::int64_t> round_trip_ns_;
  std::vector<std::byte> out_;
  std::size_t out_sent_ = 0;
  std::unique_ptr<std::byte[]> in_;  // not zeroed: most of it is never used
  std::size_t in_size_ = 0;
  std::size_t in_begin_ = 0;
  std::size_t in_end_ = 0;
};

Status SbeClient::Impl::AwaitChallenge(std::int64_t timeout_ms) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto message, Receive(timeout_ms));
  if (!As<sbe::Challenge>(message)) {
    return {StatusCode::kInvalidArgument, "the server did not begin with a Challenge"};
  }
  return Status::Ok();
}

void SbeClient::Impl::UpdateState(std::span<const std::byte> message) {
  if (auto challenge = As<sbe::Challenge>(message)) {
    std::memcpy(challenge_.data(), challenge->challenge(), challenge_.size());
  } else if (const auto ack = As<sbe::LogonAck>(message)) {
    is_logged_on_ = true;
    heartbeat_interval_ns_ = std::max<std::int64_t>(ack->heartbeatIntervalMs(), 100) * kNsPerMs;
  }
}

Status SbeClient::Impl::SendLogon(const Credentials& credentials, const LogonOptions& options) {
  const std::int64_t timestamp_ns = clock_.WallNs();
  std::array<std::byte, limits::kMaxCommandBytes + 256> buffer{};
  auto codec = Encode<sbe::Logon>(buffer.data(), buffer.size());
  codec.timestampNs(timestamp_ns).lastPrivateSequence(options.last_private_sequence);
  codec.cancelOnDisconnect(options.cancel_on_disconnect).resend(options.resend ? 1 : 0);
  codec.countsRequests(options.begins_again ? kSequencedWithResume : 1).reserved8(0);
  codec.reserved32(0);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto proof, ProveLogon(credentials, challenge_, timestamp_ns));
  std::memcpy(codec.mac(), proof.mac.data(), proof.mac.size());
  codec.putApiKey(std::string_view(credentials.api_key).substr(0, 254));
  codec.putSignature(proof.signature);
  const std::span<const std::byte> logon(
      buffer.data(), kMessageHeaderBytes + static_cast<std::size_t>(codec.encodedLength()));
  return Queue(logon);
}

Result<LogonResponse> SbeClient::Impl::Logon(const Credentials& credentials,
                                             const LogonOptions& options, std::int64_t timeout_ms) {
  LOCKSTEP_RETURN_IF_ERROR(SendLogon(credentials, options));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto message, Receive(timeout_ms));
  if (auto reject = As<sbe::SessionReject>(message)) {
    return Error(StatusCode::kInvalidArgument,
                 std::string("logon refused: ") + sbe::SessionError::c_str(reject->sessionError()));
  }
  const auto ack = As<sbe::LogonAck>(message);
  if (!ack) {
    return Error(StatusCode::kInvalidArgument, "unexpected response to the Logon");
  }
  return LogonResponse{ack->account(), ack->session(), ack->privateSequence(), ack->permissions()};
}

Status SbeClient::Impl::Queue(std::span<const std::byte> message) {
  const std::size_t at = out_.size();
  out_.resize(at + kFrameHeaderBytes + message.size());
  WriteFrameHeader(&out_[at], message.size());
  std::memcpy(&out_[at + kFrameHeaderBytes], message.data(), message.size());
  return out_.size() - out_sent_ >= kFlushAtBytes ? Flush() : Status::Ok();
}

Status SbeClient::Impl::WriteSome() {
  const auto written = stream_->Write(std::span(out_).subspan(out_sent_));
  if (!written) {
    // The server may have sent the reason before it closed the connection.
    while (ReadSome().value_or(0) > 0) {
    }
    return written.error();
  }
  out_sent_ += *written;
  if (*written > 0) {
    last_sent_ns_ = clock_.MonotonicNs();
  }
  if (out_sent_ == out_.size()) {
    out_.clear();
    out_sent_ = 0;
  }
  return Status::Ok();
}

Status SbeClient::Impl::Flush() {
  if (!is_blocking_) {
    return out_sent_ < out_.size() ? WriteSome() : Status::Ok();
  }
  while (out_sent_ < out_.size()) {
    const std::size_t before = out_.size() - out_sent_;
    LOCKSTEP_RETURN_IF_ERROR(WriteSome());
    if (out_.size() - out_sent_ < before) {
      continue;
    }
    if (!stream_->Wait(true, kFlushTimeoutMs)) {
      return {StatusCode::kIoError, "the server accepts no more bytes"};
    }
    // The server may accept no bytes until this client has read its messages.
    if (const auto count = ReadSome(); !count) {
      return count.error();
    }
  }
  return Status::Ok();
}

Result<std::size_t> SbeClient::Impl::ReadSome() {
  if (in_begin_ == in_end_) {
    in_begin_ = in_end_ = 0;
  }
  if (in_size_ - in_end_ < kMessageReadBytes) {
    const std::span<const std::byte> waiting(in_.get() + in_begin_, in_end_ - in_begin_);
    if (in_size_ - waiting.size() >= kMessageReadBytes) {
      std::memmove(in_.get(), waiting.data(), waiting.size());
    } else {
      in_size_ = std::max(2 * in_size_, 2 * kMessageReadBytes);
      auto larger = std::make_unique_for_overwrite<std::byte[]>(in_size_);
      std::ranges::copy(waiting, larger.get());
      in_ = std::move(larger);
    }
    in_end_ = waiting.size();
    in_begin_ = 0;
  }
  const auto count = stream_->Read({in_.get() + in_end_, in_size_ - in_end_});
  if (count.value_or(0) > 0) {
    in_end_ += *count;
    last_received_ns_ = clock_.MonotonicNs();
  }
  return count;
}

Result<std::optional<std::span<const std::byte>>> SbeClient::Impl::NextBuffered() {
  const std::span<const std::byte> waiting(in_.get() + in_begin_, in_end_ - in_begin_);
  if (waiting.size() < kFrameHeaderBytes) {
    return std::nullopt;
  }
  const FrameHeader frame = ReadFrameHeader(waiting);
  if (frame.encoding != kFrameEncodingSbe ||
      frame.length < kFrameHeaderBytes + kMessageHeaderBytes ||
      frame.length > kFrameHeaderBytes + limits::kMaxWireMessageBytes) {
    return Error(StatusCode::kIoError, "the server sent bytes that are not an SBE frame");
  }
  if (waiting.size() < frame.length) {
    return std::nullopt;
  }
  in_begin_ += frame.length;
  return waiting.subspan(kFrameHeaderBytes, frame.length - kFrameHeaderBytes);
}

void SbeClient::Impl::QueueHeartbeat(bool echo) {
  std::array<std::byte, 64> buffer{};
  auto codec = Encode<sbe::Heartbeat>(buffer.data(), buffer.size());
  codec.sentNs(clock_.WallNs()).echo(echo ? 1 : 0);
  // The next flush reports a failure.
  static_cast<void>(Queue({buffer.data(), kMessageHeaderBytes + sbe::Heartbeat::sbeBlockLength()}));
}

bool SbeClient::Impl::HandleHeartbeat(std::span<const std::byte> message) {
  auto heartbeat = As<sbe::Heartbeat>(message);
  if (!heartbeat) {
    return false;
  }
  if (heartbeat->echo() != 0) {
    QueueHeartbeat(false);
  } else if (ping_sent_ns_ != 0) {
    round_trip_ns_ = clock_.MonotonicNs() - ping_sent_ns_;
    ping_sent_ns_ = 0;
  }
  return true;
}

Status SbeClient::Impl::Ping() {
  QueueHeartbeat(true);
  ping_sent_ns_ = clock_.MonotonicNs();
  return Flush();
}

void SbeClient::Impl::KeepAlive() {
  if (clock_.MonotonicNs() - last_sent_ns_ >= heartbeat_interval_ns_) {
    QueueHeartbeat(false);
  }
}

Result<std::span<const std::byte>> SbeClient::Impl::Receive(std::int64_t timeout_ms) {
  std::int64_t deadline_ns = 0;
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto message, NextBuffered());
    if (message.has_value()) {
      if (HandleHeartbeat(*message)) {
        continue;
      }
      if (!is_logged_on_) {
        UpdateState(*message);
      }
      return *message;
    }
    if (last_sent_ns_ != 0) {
      KeepAlive();
    }
    if (out_sent_ < out_.size()) {
      if (Status status = Flush(); !status.ok() && in_begin_ == in_end_) {
        return std::unexpected(status);
      }
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto count, ReadSome());
    if (count > 0) {
      continue;
    }
    const std::int64_t now_ns = clock_.MonotonicNs();
    if (deadline_ns == 0) {
      deadline_ns = now_ns + timeout_ms * kNsPerMs;
    }
    if (now_ns >= deadline_ns) {
      return Error(StatusCode::kUnavailable, "nothing arrived in time");
    }
    const std::int64_t wait_ns = std::min(deadline_ns - now_ns, heartbeat_interval_ns_ / 2);
    static_cast<void>(stream_->Wait(stream_->HasUnsent(), wait_ns / kNsPerMs + 1));
  }
}

SbeClient::SbeClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
SbeClient::~SbeClient() = default;

Result<std::unique_ptr<SbeClient>> SbeClient::Connect(const std::string& address,
                                                      std::int64_t timeout_ms) {
  const ClientHost& host = ClientHost::ThisMachine();
  LOCKSTEP_ASSIGN_OR_RETURN(auto stream, host.Connect(address));
  auto impl = std::make_unique<Impl>(host, std::move(stream), true);
  LOCKSTEP_RETURN_IF_ERROR(impl->AwaitChallenge(timeout_ms));
  return std::unique_ptr<SbeClient>(new SbeClient(std::move(impl)));
}

Result<std::unique_ptr<SbeClient>> SbeClient::ConnectAs(const std::string& address,
                                                        const Credentials& credentials,
                                                        LogonResponse* response) {
  auto client = Connect(address);
  if (!client) {
    return client;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto logon, (*client)->Logon(credentials));
  if (response != nullptr) {
    *response = logon;
  }
  return client;
}

Result<std::unique_ptr<SbeClient>> SbeClient::Begin(const std::string& address,
                                                    const ClientHost& host) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto stream, host.Connect(address));
  return std::unique_ptr<SbeClient>(
      new SbeClient(std::make_unique<Impl>(host, std::move(stream), false)));
}

Result<LogonResponse> SbeClient::Logon(const Credentials& credentials, const LogonOptions& options,
                                       std::int64_t timeout_ms) {
  return impl_->Logon(credentials, options, timeout_ms);
}
Status SbeClient::SendLogon(const Credentials& credentials, const LogonOptions& options) {
  return impl_->SendLogon(credentials, options);
}
Status SbeClient::Queue(std::span<const std::byte> message) { return impl_->Queue(message); }
Status SbeClient::Flush() { return impl_->Flush(); }
Status SbeClient::Send(std::span<const std::byte> message) {
  Status status = impl_->Queue(message);
  return status.ok() ? impl_->Flush() : status;
}
Result<std::span<const std::byte>> SbeClient::Receive(std::int64_t timeout_ms) {
  return impl_->Receive(timeout_ms);
}
Status SbeClient::Ping() { return impl_->Ping(); }
std::optional<std::int64_t> SbeClient::TakeRoundTripNs() { return impl_->TakeRoundTripNs(); }
bool SbeClient::HasUnsent() const { return impl_->HasUnsent(); }
std::int64_t SbeClient::last_received_ns() const { return impl_->last_received_ns(); }
int SbeClient::fd() const { return impl_->fd(); }

}  // namespace lockstep
