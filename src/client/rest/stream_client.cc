#include "client/rest/stream_client.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "net/client/blocking_socket.h"
#include "net/client/websocket_client.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::size_t kFrameReadBytes = 65'536;
constexpr std::string_view kSubscriptionId = "user-data";

}  // namespace

class StreamClient::Impl {
 public:
  Impl(BlockingSocket socket, const std::string& path)
      : socket_(std::move(socket)),
        websocket_(socket_.authority(), path, WebSocketClient::Messages::kText) {}

  Status Handshake(Deadline deadline) {
    while (!websocket_.is_open()) {
      if (!websocket_.end().ok()) {
        return websocket_.end();
      }
      LOCKSTEP_RETURN_IF_ERROR(Write(deadline));
      LOCKSTEP_RETURN_IF_ERROR(Read(deadline));
    }
    return Status::Ok();
  }

  Status Send(std::string_view text, std::int64_t timeout_ms) {
    LOCKSTEP_RETURN_IF_ERROR(End());
    websocket_.Send(text);
    if (Status written = Write(DeadlineAfter(timeout_ms)); !written.ok()) {
      end_ = {StatusCode::kIoError, written.message()};  // a partial message may have been sent
      return end_;
    }
    // Respond to the server's pings. Receive reports any error.
    static_cast<void>(AwaitMessage(DeadlineAfter(0)));
    return Status::Ok();
  }

  Result<std::string_view> Receive(std::int64_t timeout_ms) {
    LOCKSTEP_RETURN_IF_ERROR(AwaitMessage(DeadlineAfter(timeout_ms)));
    return *std::exchange(next_, std::nullopt);
  }

 private:
  // Ok until the connection or the WebSocket has ended.
  [[nodiscard]] const Status& End() const { return end_.ok() ? websocket_.end() : end_; }

  Status AwaitMessage(Deadline deadline) {
    for (;;) {
      if (!next_) {
        next_ = websocket_.Next();
      }
      if (!websocket_.unsent().empty()) {  // a pong; whatever does not fit is sent later
        static_cast<void>(Write(DeadlineAfter(0)));
      }
      if (next_) {
        return Status::Ok();
      }
      LOCKSTEP_RETURN_IF_ERROR(End());
      if (Status read = Read(deadline); !read.ok()) {
        end_ = read.code() == StatusCode::kIoError ? read : end_;
        return read;
      }
    }
  }

  // Writes all queued bytes.
  Status Write(Deadline deadline) {
    while (!websocket_.unsent().empty()) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto written,
                                socket_.WriteSome(websocket_.unsent(), deadline));
      websocket_.Sent(written);
    }
    return Status::Ok();
  }

  // Reads once, and feeds the bytes to the WebSocket.
  Status Read(Deadline deadline) {
    std::array<char, kFrameReadBytes> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    LOCKSTEP_ASSIGN_OR_RETURN(const auto read, socket_.Read(bytes, deadline));
    websocket_.Receive({bytes.data(), read});
    return Status::Ok();
  }

  BlockingSocket socket_;
  WebSocketClient websocket_;
  std::optional<std::string_view> next_;  // received, but not returned yet
  Status end_;                            // why the connection ended
};

StreamClient::StreamClient(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

StreamClient::~StreamClient() = default;

Result<std::unique_ptr<StreamClient>> StreamClient::Open(const std::string& address,
                                                         const std::string& path,
                                                         std::int64_t timeout_ms) {
  const Deadline deadline = DeadlineAfter(timeout_ms);
  LOCKSTEP_ASSIGN_OR_RETURN(auto socket, BlockingSocket::Connect(address, deadline));
  auto impl = std::make_unique<Impl>(std::move(socket), path);
  if (Status status = impl->Handshake(deadline); !status.ok()) {
    return Error(status.code(), address + path + ": " + status.message());
  }
  return std::unique_ptr<StreamClient>(new StreamClient(std::move(impl)));
}

Status StreamClient::Send(std::string_view text, std::int64_t timeout_ms) {
  return impl_->Send(text, timeout_ms);
}

Result<std::string_view> StreamClient::Receive(std::int64_t timeout_ms) {
  return impl_->Receive(timeout_ms);
}

Result<std::unique_ptr<StreamClient>> OpenUserDataStream(const std::string& address,
                                                         const Credentials& credentials,
                                                         std::int64_t timeout_ms) {
  auto stream = StreamClient::Open(address, "/ws-api/v3", timeout_ms);
  if (!stream) {
    return stream;
  }
  // The signature covers the parameters in the order of their names.
  const std::string timestamp = std::to_string(SystemClock().WallNs() / kNsPerUs);
  const std::string signed_text = "apiKey=" + credentials.api_key + "&timestamp=" + timestamp;
  const std::string request =
      R"({"id":")" + std::string(kSubscriptionId) +
      R"(","method":"userDataStream.subscribe.signature","params":{"apiKey":")" +
      credentials.api_key + R"(","timestamp":)" + timestamp + R"(,"signature":")" +
      SignatureOf(signed_text, credentials.api_secret) + R"("}})";
  LOCKSTEP_RETURN_IF_ERROR((*stream)->Send(request, timeout_ms));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, (*stream)->Receive(timeout_ms));
  if (const auto json = ParseJson(response); JsonReader(json).Number("status") != 200) {
    return Error(StatusCode::kInvalidArgument, "no user data stream: " + std::string(response));
  }
  return stream;
}

}  // namespace lockstep
