#include "bench/gateway/echo_server.h"

#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/types.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <cstddef>
#include <expected>
#include <span>
#include <utility>

#include "base/threads/thread_kind.h"
#include "sequencer/journal/journal_options.h"
#include "testing/support/loopback.h"

namespace lockstep {

Result<std::unique_ptr<EchoServer>> EchoServer::Start(const std::string& directory, bool syncs) {
  const std::atomic<bool> never{false};
  LOCKSTEP_ASSIGN_OR_RETURN(auto segment,
                            CreateSegment(directory, 0, JournalOptions().segment_bytes, 0, never));
  FileDescriptor listener(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const std::uint16_t port = BindToLoopback(listener.get());
  if (port == 0 || listen(listener.get(), 1) != 0) {
    return std::unexpected(IoError("echo server", "listen", errno));
  }
  return std::unique_ptr<EchoServer>(
      new EchoServer(std::move(segment), std::move(listener), port, syncs));
}

EchoServer::EchoServer(Segment segment, FileDescriptor listener, std::uint16_t port, bool syncs)
    : segment_(std::move(segment)),
      listener_(std::move(listener)),
      port_(port),
      syncs_(syncs),
      thread_([this] { Serve(); }) {}

EchoServer::~EchoServer() {
  shutdown(listener_.get(), SHUT_RDWR);  // ends an accept that is still waiting
  thread_.join();
  [[maybe_unused]] const Status ignored = RemoveFile(segment_.path);
}

void EchoServer::Serve() const {
  ConfigureThread("echo", ThreadKind::kLowLatency);
  const FileDescriptor client(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  const int on = 1;
  setsockopt(client.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
  std::array<std::byte, 65'536> buffer{};
  for (std::int64_t offset = 0;;) {
    const ssize_t got = recv(client.get(), buffer.data(), buffer.size(), 0);
    if (got <= 0) {
      return;
    }
    const auto bytes = std::span(buffer).first(static_cast<std::size_t>(got));
    offset = offset + got > segment_.bytes ? 0 : offset;
    if (!WriteAt(segment_.file.get(), segment_.path, bytes, offset).ok() ||
        (syncs_ && !SyncData(segment_.file.get(), segment_.path).ok()) ||
        send(client.get(), bytes.data(), bytes.size(), MSG_NOSIGNAL) != got) {
      return;
    }
    offset += got;
  }
}

}  // namespace lockstep
