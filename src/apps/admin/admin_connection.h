// Sends an operator's signed requests to one address, and follows its redirects.
//
// Errors: kInvalidArgument for a bad key or address; otherwise those of RestClient.
// Threads: one at a time.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

// Where the admin API for all clusters is, as seen from one address.
struct AdminVenue {
  bool is_coordinator = false;
  std::vector<std::string> clusters = {""};  // without a Coordinator, one empty name

  // "/admin/v1/funds" becomes "/coordinator/v1/funds" at a Coordinator.
  [[nodiscard]] std::string Path(std::string_view admin_path) const;
};

class AdminConnection {
 public:
  // `keys_file`: as for FindOperatorKey.
  AdminConnection(std::string address, const std::string& keys_file);

  [[nodiscard]] Result<RestResponse> Send(RestMethod method, std::string_view path,
                                          const RestParameters& parameters);
  // Sends a GET for one page of a long result: waits out rate limits and brief outages. Any response but 200 is an error.
  [[nodiscard]] Result<RestResponse> ReadPage(std::string_view path,
                                              const RestParameters& parameters);
  [[nodiscard]] Result<AdminVenue> FindVenue();

 private:
  void ConnectTo(const std::string& address);

  const std::string address_;
  const Result<Credentials> credentials_;
  std::string current_;  // address_, or the target of the last redirect
  std::unique_ptr<RestClient> client_;
};

// Turns any response but 200 into an error with the server's message.
[[nodiscard]] Result<RestResponse> RequireOk(Result<RestResponse> response);
void PrintAdminError(const std::string& text);
// Prints the error and returns its exit code.
[[nodiscard]] int AdminFailure(const Status& status);

}  // namespace lockstep
