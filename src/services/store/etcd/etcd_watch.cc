#include "services/store/etcd/etcd_watch.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

#include "net/address.h"
#include "net/client/blocking_socket.h"
#include "net/client/http_response.h"
#include "net/http_request.h"
#include "services/store/etcd/etcd_json.h"

namespace lockstep {
namespace {

constexpr std::size_t kReadBytes = 65'536;

}  // namespace

class EtcdWatch::Impl {
 public:
  explicit Impl(std::string member) : member_(std::move(member)) {}

  Status Open(const EtcdKeys& keys, std::int64_t from_revision, std::int64_t timeout_ms) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseAddress(member_));
    if (address.IsSecure()) {
      return {StatusCode::kInvalidArgument,
              "etcd at " + member_ + ": TLS to etcd is not supported; write http:// or nothing"};
    }
    const Deadline deadline = DeadlineAfter(timeout_ms);
    auto socket = BlockingSocket::Connect(member_, deadline);
    if (!socket) {
      return WatchError(socket.error());
    }
    socket_ = std::move(*socket);
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto request,
        HttpRequestText(HttpMethod::kPost, socket_->authority(), "/v3/watch",
                        {{"Content-Type", "application/json"}}, WatchJson(keys, from_revision)));
    if (Status written = socket_->Write(request, deadline); !written.ok()) {
      return WatchError(written);
    }
    // The first line acknowledges the request; the next one says whether the watch is active.
    while (!created_) {
      LOCKSTEP_RETURN_IF_ERROR(Read(deadline));
    }
    return Status::Ok();
  }

  Result<std::vector<EtcdEvent>> Next(std::int64_t timeout_ms) {
    const Deadline deadline = DeadlineAfter(timeout_ms);
    while (events_.empty()) {
      const Status read = Read(deadline);
      if (!read.ok() && timed_out_) {
        break;
      }
      if (!read.ok()) {
        return std::unexpected(read);
      }
    }
    return std::exchange(events_, {});
  }

 private:
  [[nodiscard]] Status WatchError(const Status& why) const {
    return {why.code(), "watching etcd at " + member_ + ": " + why.message()};
  }

  // Reads one chunk of the response. Sets timed_out_ if none arrived; the watch is then still
  // alive.
  Status Read(Deadline deadline) {
    if (response_.state() == HttpResponseParser::State::kComplete) {
      // A member that shuts down cleanly completes its response.
      return {StatusCode::kUnavailable, "etcd at " + member_ + " has ended the watch"};
    }
    std::array<char, kReadBytes> bytes;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    const auto read = socket_->Read(bytes, deadline);
    timed_out_ = !read && read.error().code() == StatusCode::kUnavailable;
    if (!read) {
      return WatchError(read.error());
    }
    response_.Feed({bytes.data(), *read});
    if (response_.state() == HttpResponseParser::State::kBad) {
      return WatchError({StatusCode::kCorruption, response_.error()});
    }
    if (response_.has_head() && response_.status() != 200) {
      return {StatusCode::kIoError, "etcd at " + member_ + " rejected the watch request"};
    }
    return ParseLines();
  }

  Status ParseLines() {
    std::string& text = response_.body();
    std::size_t begin = 0;
    for (std::size_t end = text.find('\n'); end != std::string::npos;
         end = text.find('\n', begin)) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto line,
                                ParseWatchLine(std::string_view(text).substr(begin, end - begin)));
      if (!line.end.empty()) {
        return {StatusCode::kUnavailable, "etcd at " + member_ + " ends the watch: " + line.end};
      }
      if (line.is_behind) {
        return {StatusCode::kNotFound, "etcd has compacted the revision to watch from"};
      }
      created_ = created_ || line.created;
      std::ranges::move(line.events, std::back_inserter(events_));
      begin = end + 1;
    }
    text.erase(0, begin);
    return Status::Ok();
  }

  const std::string member_;
  std::optional<BlockingSocket> socket_;
  HttpResponseParser response_;
  bool created_ = false;
  bool timed_out_ = false;
  std::vector<EtcdEvent> events_;
};

EtcdWatch::EtcdWatch(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
EtcdWatch::~EtcdWatch() = default;

Result<std::unique_ptr<EtcdWatch>> EtcdWatch::Open(const std::string& member, const EtcdKeys& keys,
                                                   std::int64_t from_revision,
                                                   std::int64_t timeout_ms) {
  auto impl = std::make_unique<Impl>(member);
  LOCKSTEP_RETURN_IF_ERROR(impl->Open(keys, from_revision, timeout_ms));
  return std::unique_ptr<EtcdWatch>(new EtcdWatch(std::move(impl)));
}

Result<std::vector<EtcdEvent>> EtcdWatch::Next(std::int64_t timeout_ms) {
  return impl_->Next(timeout_ms);
}

}  // namespace lockstep
