// Opens an sdk::Client on another ClientHost, such as one whose clock a test controls.
#pragma once

#include <memory>
#include <string>

#include "client/client_host.h"
#include "lockstep/sdk.h"

namespace lockstep::sdk {

struct ClientOnHost {
  // Like Client::Open. `host` must outlive the client.
  [[nodiscard]] static std::unique_ptr<Client> Open(const ClientHost& host, ClientOptions options,
                                                    std::string& error);
};

}  // namespace lockstep::sdk
