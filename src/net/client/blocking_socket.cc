#include "net/client/blocking_socket.h"

#include <poll.h>

#include "net/address.h"

namespace lockstep {

using Progress = ClientSocket::Progress;

Result<BlockingSocket> BlockingSocket::Connect(const std::string& address, Deadline deadline,
                                               ServerKind kind) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto server, ParseAddress(address));
  LOCKSTEP_ASSIGN_OR_RETURN(auto started, ClientSocket::Begin(server, kind));
  BlockingSocket socket(std::move(started), server.HostAndPort());
  LOCKSTEP_RETURN_IF_ERROR(socket.FinishConnecting(deadline));
  return socket;
}

Status BlockingSocket::FinishConnecting(Deadline deadline) {
  for (;;) {
    const Progress progress = socket_.Connect();
    if (progress == Progress::kDone) {
      return Status::Ok();
    }
    if (progress == Progress::kFailed && !socket_.TryNextAddress()) {
      return {socket_.is_untrusted() ? StatusCode::kInvalidArgument : StatusCode::kIoError,
              socket_.WhyNotConnected()};
    }
    if (progress == Progress::kWouldBlock && !Wait(POLLIN, deadline)) {
      return {StatusCode::kUnavailable,
              "connect to " + authority_ + ": timed out waiting for a response"};
    }
  }
}

bool BlockingSocket::Wait(short events, Deadline deadline) const {
  const auto left =
      std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
  return socket_.Wait(events, left.count());
}

Status BlockingSocket::Write(std::string_view bytes, Deadline deadline) {
  while (!bytes.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto written, WriteSome(bytes, deadline));
    bytes.remove_prefix(written);
  }
  return Status::Ok();
}

Result<std::size_t> BlockingSocket::WriteSome(std::string_view bytes, Deadline deadline) {
  for (;;) {
    const auto [progress, accepted] = socket_.Write(bytes);
    if (progress == Progress::kFailed) {
      return Error(StatusCode::kIoError, authority_ + ": " + socket_.error());
    }
    if (accepted > 0) {
      return accepted;
    }
    if (!Wait(POLLOUT, deadline)) {
      return Error(StatusCode::kUnavailable, authority_ + ": write timed out");
    }
  }
}

Result<std::size_t> BlockingSocket::Read(std::span<char> into, Deadline deadline) {
  for (;;) {
    const auto [progress, bytes] = socket_.Read(into);
    if (progress == Progress::kDone) {
      return bytes;
    }
    if (progress == Progress::kFailed) {
      return Error(StatusCode::kIoError, authority_ + ": " + socket_.error());
    }
    if (!Wait(POLLIN, deadline)) {
      return Error(StatusCode::kUnavailable, authority_ + ": timed out waiting for a response");
    }
  }
}

}  // namespace lockstep
