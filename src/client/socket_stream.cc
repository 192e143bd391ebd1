#include "client/socket_stream.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <cstring>

#include "net/address.h"

namespace lockstep {
namespace {

constexpr std::string_view kPath = "/sbe";
constexpr std::size_t kReadBytes = std::size_t{64} << 10U;
// The server accepts messages of up to 64 KiB.
constexpr std::size_t kMessageBytes = std::size_t{32} << 10U;

}  // namespace

using Progress = ClientSocket::Progress;

Result<std::unique_ptr<ByteStream>> SocketStream::Begin(const std::string& address) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto server, ParseAddress(address));
  LOCKSTEP_ASSIGN_OR_RETURN(auto socket, ClientSocket::Begin(server));
  const std::string authority = server.HostAndPort();
  std::unique_ptr<SocketStream> stream(new SocketStream(std::move(socket), authority));
  if (server.scheme == "http" || server.scheme == "https") {
    stream->websocket_.emplace(authority, kPath, WebSocketClient::Messages::kBinary);
  }
  return stream;
}

Status SocketStream::Broken() const {
  return {StatusCode::kIoError, is_connected_ ? socket_.error() : socket_.WhyNotConnected()};
}

Status SocketStream::Ended() const {
  return {StatusCode::kIoError, address_ + std::string(kPath) + ": " + websocket_->end().message()};
}

Result<bool> SocketStream::IsConnected() {
  while (!is_connected_) {
    const Progress progress = socket_.Connect();
    if (progress == Progress::kWouldBlock) {
      return false;
    }
    if (progress == Progress::kFailed && !socket_.TryNextAddress()) {
      return std::unexpected(Broken());
    }
    is_connected_ = progress == Progress::kDone;
  }
  return true;
}

Result<std::size_t> SocketStream::WriteSocket(std::string_view bytes) {
  const auto connected = IsConnected();
  if (!connected || !*connected) {
    return connected ? Result<std::size_t>(0) : std::unexpected(connected.error());
  }
  const auto [progress, taken] = socket_.Write(bytes);
  return progress == Progress::kFailed ? Result<std::size_t>(std::unexpected(Broken())) : taken;
}

Result<std::size_t> SocketStream::ReadSocket(std::span<char> bytes) {
  const auto connected = IsConnected();
  if (!connected || !*connected) {
    return connected ? Result<std::size_t>(0) : std::unexpected(connected.error());
  }
  const auto [progress, read] = socket_.Read(bytes);
  return progress == Progress::kFailed ? Result<std::size_t>(std::unexpected(Broken())) : read;
}

Status SocketStream::Flush() {
  while (!websocket_->unsent().empty()) {
    const auto written = WriteSocket(websocket_->unsent());
    if (!written || *written == 0) {
      return written ? Status::Ok() : written.error();
    }
    websocket_->Sent(*written);
  }
  return Status::Ok();
}

Result<std::size_t> SocketStream::Write(std::span<const std::byte> bytes) {
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  if (!websocket_) {
    return WriteSocket(text);
  }
  if (!websocket_->end().ok()) {
    return std::unexpected(Ended());
  }
  LOCKSTEP_RETURN_IF_ERROR(Flush());
  if (!websocket_->is_open() || !websocket_->unsent().empty()) {
    return std::size_t{0};
  }
  const std::size_t taken = std::min(text.size(), kMessageBytes);
  websocket_->Send(text.substr(0, taken));
  static_cast<void>(Flush());  // the next call reports a failure
  return taken;
}

Result<std::size_t> SocketStream::Read(std::span<std::byte> bytes) {
  const std::span<char> into(reinterpret_cast<char*>(bytes.data()), bytes.size());
  return websocket_ ? ReadMessages(into) : ReadSocket(into);
}

Result<std::size_t> SocketStream::ReadMessages(std::span<char> bytes) {
  // Read what has arrived, even if nothing can be sent any more.
  static_cast<void>(Flush());
  std::array<char, kReadBytes> received;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  while (message_.empty()) {
    if (const auto next = websocket_->Next()) {
      message_ = *next;
      continue;
    }
    static_cast<void>(Flush());  // send pongs
    if (!websocket_->end().ok()) {
      return std::unexpected(Ended());
    }
    const auto read = ReadSocket(received);
    if (!read || *read == 0) {
      return read;
    }
    websocket_->Receive({received.data(), *read});
  }
  const std::size_t count = std::min(bytes.size(), message_.size());
  std::memcpy(bytes.data(), message_.data(), count);
  message_.remove_prefix(count);
  return count;
}

bool SocketStream::HasUnsent() const {
  return socket_.WantsToWrite() || (websocket_ && is_connected_ && !websocket_->unsent().empty());
}

bool SocketStream::Wait(bool for_write, std::int64_t timeout_ms) const {
  // Until the connection is established, socket_ itself knows when it must write.
  constexpr short kBoth = POLLIN | POLLOUT;
  return socket_.Wait(is_connected_ && (for_write || HasUnsent()) ? kBoth : POLLIN, timeout_ms);
}

}  // namespace lockstep
