// Signs and sends the requests of an operator's commands.
//
// A request is signed once. Every server gets the same bytes, so an action executes at most once.
// Errors: kInvalidArgument for a missing key; otherwise those of RestClient, with the address.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "auth/crypto/master_key.h"
#include "auth/key_hold.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

class OperatorClient {
 public:
  // If `key` is an error, every request fails with its message.
  OperatorClient(std::string address, Result<Credentials> key);

  // Lets all further requests through a hold on keys.
  void ShowPass(const MasterKey& feed_secret) { pass_.emplace(feed_secret); }

  // Follows redirects, but never from TLS to plain HTTP.
  [[nodiscard]] Result<RestResponse> Send(RestMethod method, std::string_view path,
                                          const RestParameters& parameters);
  // For an action that no other node may execute: returns a redirect like any other response.
  [[nodiscard]] Result<RestResponse> SendToNode(std::string_view path,
                                                const RestParameters& parameters);
  // Outlasts a failover: tries `members` in turn, from address() on, until a response is final.
  [[nodiscard]] Result<RestResponse> SendToLeader(std::span<const std::string> members,
                                                  RestMethod method, std::string_view path,
                                                  const RestParameters& parameters);
  [[nodiscard]] Result<RestResponse> ReadPublic(std::string_view path);

  // Where the next request goes: to the server that responded last, or to the first after an error.
  [[nodiscard]] const std::string& address() const { return address_; }

 private:
  [[nodiscard]] Result<RestResponse> FollowRedirects(RestMethod method, std::string_view path,
                                                     const RestParameters& parameters);
  [[nodiscard]] Status CheckKey() const;
  [[nodiscard]] Result<RestRequest> Sign(RestMethod method, std::string_view path,
                                         const RestParameters& parameters,
                                         std::uint32_t recv_window_ms) const;
  [[nodiscard]] Result<RestResponse> SendOnce(const RestRequest& request, std::int64_t timeout_ms);
  void ConnectTo(const std::string& address);

  const std::string first_address_;
  const Result<Credentials> key_;
  std::optional<HoldPass> pass_;
  std::string address_;
  std::unique_ptr<RestClient> client_;
};

}  // namespace lockstep
