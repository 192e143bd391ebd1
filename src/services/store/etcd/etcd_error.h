// Classifies etcd's error responses.
//
// etcd's JSON gateway responds with a gRPC code and a message. The code alone is not enough,
// because transient and permanent errors can share one. README.md lists etcd's response in each
// state.
// Threads: any; these are pure functions.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep {

struct EtcdError {
  int code = 0;  // gRPC code; 0: the response is not from etcd's gateway
  std::string message;
};

enum class EtcdErrorKind : std::uint8_t {
  // This member cannot serve the request now. The request may or may not have executed, so retry it
  // idempotently on another member.
  kTransient,
  // The revision or the lease that the request names does not exist.
  kMissing,
  // Every member would reject the request: it was not executed and never will be.
  kPermanent,
};

[[nodiscard]] EtcdErrorKind ClassifyError(const EtcdError& error, unsigned http_status);

}  // namespace lockstep
