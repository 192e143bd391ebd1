// Parses server addresses as users write them. Settings, command lines, partition maps and the SDK
// all use this parser.
//
// The usual form is HOST:PORT, where HOST is a name, an IPv4 address or an IPv6 address in
// brackets. A scheme (http, https, ws, wss, tls), a trailing '/' and surrounding whitespace are
// optional.
// Errors: kInvalidArgument describes the problem and shows a valid example.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct Address {
  std::string scheme = {};  // lower case; empty if omitted
  std::string host = {};    // lower case; IPv6 without brackets
  std::uint16_t port = 0;

  // "127.0.0.1:8080", "[::1]:8080".
  [[nodiscard]] std::string HostAndPort() const;
  // HostAndPort preceded by the scheme, if any: "https://exchange.example.com:443".
  [[nodiscard]] std::string Url() const;
  [[nodiscard]] bool IsSecure() const {
    return scheme == "https" || scheme == "wss" || scheme == "tls";
  }
};

// Parses an address to connect to. "8080" and ":8080" mean 127.0.0.1. A URL without a port defaults
// to 80 or 443.
[[nodiscard]] Result<Address> ParseAddress(std::string_view text);

// Parses an address to listen on. Port 0 means any free port. "8080" sets only the port and keeps
// the default host, 127.0.0.1. ":8080" and "*:8080" mean all interfaces (host "::"), as in Go,
// Docker and etcd, so that a server in a container is reachable. The `ready` line shows where a
// server listens.
[[nodiscard]] Result<Address> ParseListenAddress(std::string_view text);

// Splits a list at commas, semicolons and whitespace, and drops empty items.
[[nodiscard]] std::vector<std::string> SplitAddresses(std::string_view list);

// Parses such a list and normalizes each address with Address::Url. kInvalidArgument: an address is
// invalid, or the list is empty.
[[nodiscard]] Result<std::vector<std::string>> ParseAddressList(std::string_view list);

// Parses a host without a port, as used for cluster members. Strips the brackets from an IPv6
// address.
[[nodiscard]] Result<std::string> ParseHost(std::string_view text);

// "::1" → "[::1]"; other hosts are returned unchanged.
[[nodiscard]] std::string InBrackets(const std::string& host);

}  // namespace lockstep
