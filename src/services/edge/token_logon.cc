#include "services/edge/token_logon.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "gateway/api/authorization.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// The start of the logon and of its response.
constexpr std::string_view kLogonStart = R"({"id":"edge-logon",)";
constexpr std::uint16_t kCloseRefused = 1008;

// Stands between the client and the relay's session, in both directions.
class TokenSession final : public WebSocketSession, public WebSocketChannel {
 public:
  explicit TokenSession(WebSocketChannel& client) : client_(client) {}

  // Returns false if the relay refuses the WebSocket.
  bool Start(WebSocketHandler& relay, const HttpRequest& request, std::string_view token) {
    relayed_ = relay.Open(request, *this);
    if (relayed_ == nullptr) {
      return false;
    }
    std::string logon(kLogonStart);
    logon.append(R"("method":"session.logon","params":{"accessToken":)");
    JsonWriter::AppendQuoted(logon, token);
    relayed_->OnText(logon.append("}}"), request.received_ns());
    return true;
  }

  void OnText(std::string_view text, std::int64_t received_ns) override {
    relayed_->OnText(text, received_ns);
  }
  [[nodiscard]] bool IsBackPressured() const override { return relayed_->IsBackPressured(); }
  [[nodiscard]] std::string ShutdownNotice(std::int64_t wall_ns) const override {
    return relayed_->ShutdownNotice(wall_ns);
  }
  void OnClosed() override { relayed_->OnClosed(); }

  void Send(WebSocketText message) override {
    if (!awaits_logon_ || !message.text->starts_with(kLogonStart)) {
      return client_.Send(std::move(message));
    }
    awaits_logon_ = false;
    const std::string rest = message.text->substr(kLogonStart.size());
    if (!rest.starts_with(R"("status":200,)")) {
      client_.SendText(R"({"id":null,)" + rest);
      client_.Close(kCloseRefused, "the logon with the handshake's token failed");
    }
  }
  void Close(std::uint16_t code, std::string_view reason) override { client_.Close(code, reason); }
  [[nodiscard]] std::size_t queued_bytes() const override { return client_.queued_bytes(); }
  [[nodiscard]] std::string_view peer_address() const override { return client_.peer_address(); }

 private:
  WebSocketChannel& client_;
  std::unique_ptr<WebSocketSession> relayed_;
  bool awaits_logon_ = true;
};

}  // namespace

std::unique_ptr<WebSocketSession> TokenLogon::Open(const HttpRequest& request,
                                                   WebSocketChannel& channel) {
  const std::string_view token = ReadCredentialHeaders(request).token;
  if (token.empty()) {
    return relay_.Open(request, channel);
  }
  auto session = std::make_unique<TokenSession>(channel);
  if (!session->Start(relay_, request, token)) {
    return nullptr;
  }
  return session;
}

}  // namespace lockstep
