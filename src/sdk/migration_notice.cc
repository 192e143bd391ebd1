#include "sdk/migration_notice.h"

#include <expected>
#include <sstream>
#include <string_view>
#include <utility>

#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/wire.h"
#include "lockstep_sbe/Redirect.h"
#include "net/address.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr unsigned kServerError = 500;
constexpr std::string_view kSecure = "tls://";

}  // namespace

std::optional<SymbolRedirect> ParseSymbolRedirect(std::span<const std::byte> redirect) {
  auto codec = As<sbe::Redirect, 3>(redirect);
  if (!codec) {
    return std::nullopt;
  }
  SymbolRedirect migration;
  migration.epoch = codec->epoch();
  const std::string host = InBrackets(codec->getHostAsString()) + ":";
  const std::string named = host + std::to_string(codec->sbePort());
  migration.cluster = codec->getClusterAsString();
  std::istringstream nodes(codec->getNodesAsString());
  for (std::string address; nodes >> address;) {
    // The message has the HTTP port only for the named node. Either both ports use TLS or neither
    // does.
    const bool is_secure = address.starts_with(kSecure);
    const bool has_rest =
        address.substr(is_secure ? kSecure.size() : 0) == named && codec->restPort() != 0;
    std::string rest = has_rest ? host + std::to_string(codec->restPort()) : "";
    if (has_rest && is_secure) {
      rest.insert(0, "https://");
    }
    migration.nodes.push_back({.sbe = std::move(address), .rest = std::move(rest)});
  }
  return migration.cluster.empty() ? std::nullopt : std::optional(std::move(migration));
}

Result<std::optional<SymbolRedirect>> QuerySymbolRedirect(const std::string& rest_address,
                                                          const std::string& symbol,
                                                          std::int64_t timeout_ms) {
  RestClient client(rest_address);
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      client.Send(MakePublicRequest("/api/v3/ticker/price", RestParameters().Add("symbol", symbol)),
                  timeout_ms));
  if (response.status >= kServerError) {
    return Error(StatusCode::kUnavailable, response.body);
  }
  if (response.status != kHttpTemporaryRedirect) {
    return std::nullopt;
  }
  auto migration = ReadJson<SymbolRedirect>(
      response.body, "a redirect", [](JsonReader& reader, SymbolRedirect& read) {
        read.cluster = reader.Text("cluster");
        read.epoch = static_cast<std::uint64_t>(reader.Number("epoch"));
        reader.ForEach("nodes", [&](JsonReader& node) {
          read.nodes.push_back({.sbe = node.Text("sbe"), .rest = node.Text("rest")});
        });
        return Status::Ok();
      });
  if (!migration) {
    return std::unexpected(migration.error());
  }
  return std::move(*migration);
}

}  // namespace lockstep
