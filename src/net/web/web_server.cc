#include "net/web/web_server.h"

#include <utility>

#include "net/web/web_server_impl.h"

namespace lockstep {

WebServer::WebServer(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
WebServer::~WebServer() = default;

Result<std::unique_ptr<WebServer>> WebServer::Start(const WebServerOptions& options,
                                                    const WebServices& services,
                                                    std::vector<WebRoute> routes) {
  auto impl = std::make_unique<Impl>(options, services, std::move(routes));
  LOCKSTEP_RETURN_IF_ERROR(impl->Listen());
  impl->Run();
  return std::unique_ptr<WebServer>(new WebServer(std::move(impl)));
}

void WebServer::SetServing(bool serving) { impl_->SetServing(serving); }
void WebServer::SetEnding() { impl_->SetEnding(); }
void WebServer::CloseWebSockets() { impl_->CloseWebSockets(); }
void WebServer::StopAccepting() { impl_->StopAccepting(); }
std::uint16_t WebServer::port() const { return impl_->port(); }
const WebCounters& WebServer::counters() const { return impl_->counters(); }

}  // namespace lockstep
