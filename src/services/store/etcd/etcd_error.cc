#include "services/store/etcd/etcd_error.h"

#include "net/http_request.h"

namespace lockstep {
namespace {

// gRPC status codes.
enum Code : std::uint8_t {
  kCanceled = 1,
  kUnknown = 2,
  kDeadlineExceeded = 4,
  kNotFound = 5,
  kResourceExhausted = 8,
  kFailedPrecondition = 9,
  kAborted = 10,
  kOutOfRange = 11,
  kInternal = 13,
  kUnavailable = 14,
};

// HTTP status codes of a proxy between etcd and this client.
constexpr unsigned kBadGateway = 502;
constexpr unsigned kGatewayTimeout = 504;

EtcdErrorKind TransientIf(bool is_transient) {
  return is_transient ? EtcdErrorKind::kTransient : EtcdErrorKind::kPermanent;
}

}  // namespace

EtcdErrorKind ClassifyError(const EtcdError& error, unsigned http_status) {
  switch (error.code) {
    case 0:
      return TransientIf(http_status == kBadGateway || http_status == kHttpUnavailable ||
                         http_status == kGatewayTimeout);
    // A stopping member closes the connection between its JSON gateway and its gRPC server.
    case kCanceled:
    // etcd 3.4 uses this code for the transient errors "raft proposal dropped" (leader change),
    // "raft: stopped" and "too many requests". Permanent errors have their own codes.
    case kUnknown:
    case kDeadlineExceeded:
    case kAborted:
    case kInternal:
    case kUnavailable:
      return EtcdErrorKind::kTransient;
    case kNotFound:
    case kOutOfRange:
      return EtcdErrorKind::kMissing;
    // These codes have several causes. etcd's own client also tells them apart by the whole text
    // (rpctypes/error.go). Any other text means that etcd's quota is used up, or the message is too large for gRPC.
    case kResourceExhausted:
      return TransientIf(error.message == "etcdserver: too many requests");
    case kFailedPrecondition:
      return TransientIf(error.message == "etcdserver: not leader");
    default:
      return EtcdErrorKind::kPermanent;
  }
}

}  // namespace lockstep
