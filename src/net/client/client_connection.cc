#include "net/client/client_connection.h"

#include <array>
#include <utility>

namespace lockstep {
namespace {

constexpr std::size_t kReadBytes = 65'536;
// After this many reads, yield to the loop's other sockets.
constexpr int kMaxReadsPerBatch = 16;

}  // namespace

using Progress = ClientSocket::Progress;

void ClientConnection::Begin(const Address& server) {
  is_secure_ = server.IsSecure();
  connector_.Begin(server, [self = shared_from_this()](Result<ClientSocket> socket) {
    self->OnSocketCreated(std::move(socket));
  });
}

void ClientConnection::OnSocketCreated(Result<ClientSocket> socket) {
  if (!is_open_) {
    return;
  }
  if (!socket) {
    return EndSoon(socket.error());
  }
  socket_ = std::move(*socket);
  if (!Attach()) {
    EndSoon({StatusCode::kUnavailable, socket_->error()});
  }
}

bool ClientConnection::Attach() {
  return socket_->IsOpen() && loop().Add(socket_->descriptor(), *this);
}

void ClientConnection::Close() {
  if (std::exchange(is_open_, false) && socket_ && socket_->IsOpen()) {
    loop().Remove(socket_->descriptor(), *this);
    socket_->Close();
  }
}

void ClientConnection::End(Status why) {
  if (is_open_) {
    end_ = std::move(why);
    Close();
    OnEnded();
  }
}

void ClientConnection::EndSoon(Status why) {
  loop().Post([self = shared_from_this(), why = std::move(why)] { self->End(why); });
}

void ClientConnection::OnReady(Readiness ready) {
  const auto self = shared_from_this();
  server_closed_ = server_closed_ || ready.ended;
  const bool was_connected = is_connected_;
  if (!was_connected && !Connect()) {
    return;
  }
  Write();
  // TLS may have buffered data that arrived with the handshake, or have data of its own to send.
  if (is_open_ && (ready.readable || !was_connected || socket_->WantsToWrite())) {
    Read();
  }
}

bool ClientConnection::Connect() {
  switch (socket_->Connect()) {
    case Progress::kWouldBlock:
      return false;
    case Progress::kFailed:
      loop().Remove(socket_->descriptor(), *this);
      server_closed_ = false;
      if (!socket_->TryNextAddress() || !Attach()) {
        End({StatusCode::kUnavailable, socket_->error()});
      }
      return false;
    case Progress::kDone:
      break;
  }
  is_connected_ = true;
  OnConnected();
  return is_open_;
}

void ClientConnection::Send(std::string_view bytes) {
  unsent_.append(bytes);
  if (is_connected_) {
    Write();
  }
}

void ClientConnection::Write() {
  if (!is_open_ || unsent_bytes() == 0) {
    return;
  }
  const auto [progress, bytes] = socket_->Write(std::string_view(unsent_).substr(sent_));
  sent_ += bytes;
  if (unsent_bytes() == 0) {
    unsent_.clear();
    sent_ = 0;
  }
  if (progress == Progress::kFailed) {
    // Deferred, because the caller of Send does not expect a callback.
    loop().Post([self = shared_from_this()] { self->ReadToEnd(); });
  }
}

void ClientConnection::ReadToEnd() {
  if (is_open_) {
    Read();
  }
  End({StatusCode::kIoError, socket_->error()});
}

void ClientConnection::Read() {
  std::array<char, kReadBytes> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  for (int i = 0; i < kMaxReadsPerBatch && is_open_; ++i) {
    const auto [progress, got] = socket_->Read(bytes);
    if (progress == Progress::kWouldBlock) {
      return;
    }
    if (progress == Progress::kFailed) {
      return End({StatusCode::kIoError, socket_->error()});
    }
    OnReceived({bytes.data(), got});
    // A short read has drained a plaintext socket. The loop reports new data, but does not report
    // the end of the connection a second time.
    if (got < bytes.size() && !is_secure_ && !server_closed_) {
      return;
    }
  }
  if (is_open_) {
    loop().Post([self = shared_from_this()] {
      if (self->is_open_) {
        self->Read();
      }
    });
  }
}

}  // namespace lockstep
