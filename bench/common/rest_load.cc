#include "bench/common/rest_load.h"

#include <poll.h>

#include <charconv>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "bench/common/bench_socket.h"

namespace lockstep {
namespace {

constexpr int kResponseTimeoutMs = 10'000;
constexpr std::string_view kGood = "HTTP/1.1 200 ";
constexpr std::string_view kLength = "\r\nContent-Length: ";
constexpr std::string_view kEndOfHead = "\r\n\r\n";

// Whether `text` holds a complete response. The exchange always sends Content-Length.
bool IsComplete(std::string_view text) {
  const std::size_t head = text.find(kEndOfHead);
  const std::size_t length = text.find(kLength);
  if (head == std::string_view::npos || length == std::string_view::npos) {
    return false;
  }
  std::size_t body = 0;
  std::from_chars(text.data() + length + kLength.size(), text.data() + text.size(), body);
  return text.size() >= head + kEndOfHead.size() + body;
}

class Clients {
 public:
  explicit Clients(const RestLoad& load) : load_(load) {}

  Result<RestLoadFigures> Run() {
    for (int i = 0; i < load_.connections; ++i) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto socket, BenchSocket::Connect(load_.port));
      poll_fds_.push_back({.fd = socket.fd(), .events = POLLIN, .revents = 0});
      clients_.push_back({.socket = std::move(socket), .response = {}});
    }
    const std::int64_t started_ns = clock_.MonotonicNs();
    const std::int64_t until_ns = started_ns + static_cast<std::int64_t>(load_.seconds * 1e9);
    for (Client& client : clients_) {
      SendNext(client);
    }
    while (in_flight_ > 0) {
      if (poll(poll_fds_.data(), poll_fds_.size(), kResponseTimeoutMs) <= 0) {
        return Error(StatusCode::kUnavailable, "the exchange has not responded for ten seconds");
      }
      const bool keep_sending = clock_.MonotonicNs() < until_ns;
      for (std::size_t i = 0; i < clients_.size(); ++i) {
        if (poll_fds_[i].revents != 0 && !Read(clients_[i], keep_sending)) {
          return Error(StatusCode::kIoError, "the exchange has closed a connection");
        }
      }
    }
    figures_.seconds = static_cast<double>(clock_.MonotonicNs() - started_ns) / 1e9;
    return figures_;
  }

 private:
  struct Client {
    BenchSocket socket;
    std::string response;  // the part received so far
  };

  void SendNext(Client& client) {
    if (sent_bytes_ + load_.request_bytes <= load_.requests.size()) {
      client.socket.Send(load_.requests.substr(sent_bytes_, load_.request_bytes));
      sent_bytes_ += load_.request_bytes;
      ++in_flight_;
    }
  }

  bool Read(Client& client, bool keep_sending) {
    const std::string_view bytes = client.socket.Receive();
    if (bytes.empty()) {
      return false;
    }
    client.response += bytes;
    if (IsComplete(client.response)) {
      ++(client.response.starts_with(kGood) ? figures_.answered : figures_.rejected);
      client.response.clear();
      --in_flight_;
      if (keep_sending) {
        SendNext(client);
      }
    }
    return true;
  }

  const SystemClock clock_;
  const RestLoad load_;
  std::vector<Client> clients_;
  std::vector<pollfd> poll_fds_;
  std::size_t sent_bytes_ = 0;
  int in_flight_ = 0;  // requests in flight
  RestLoadFigures figures_;
};

}  // namespace

Result<RestLoadFigures> RunRestLoad(const RestLoad& load) { return Clients(load).Run(); }

}  // namespace lockstep
