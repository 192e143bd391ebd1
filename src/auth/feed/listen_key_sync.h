// Keeps a node's listenKeys on its disk and on the other nodes of its cluster, so that they survive
// a restart and a failover.
//
// Shape: each peer has a thread that posts the changed rows to it, sealed with the members' secret.
// The peer responds with the id of its run, and gets all rows again when that id changes. Every
// node passes on what it learns. A replayed message changes nothing, because its rows are old.
// Another thread rewrites the sealed file after changes, less often the larger the file is.
// Half-failure: a crash loses the changes that are neither in the file nor on another node.
// Threads: Handle runs on a loop thread; the owner calls the other methods.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/listen_keys.h"
#include "base/clock.h"
#include "base/threads/condition.h"
#include "net/web_handler.h"

namespace lockstep {

inline constexpr const char* kListenKeySyncPath = "/cluster/v1/listenKeys";

class ListenKeySync final : public HttpHandler {
 public:
  // Loads `file` into `keys`, and starts the threads. An unreadable file is reported on stderr and
  // skipped: its clients must get new listenKeys. `peers` are the other nodes' REST addresses.
  // `keys` and `clock` outlive this object.
  ListenKeySync(ListenKeys& keys, const Clock& clock, MasterKey secret, std::string file,
                const std::vector<std::string>& peers);
  // Saves the last changes.
  ~ListenKeySync() override;
  ListenKeySync(const ListenKeySync&) = delete;
  ListenKeySync& operator=(const ListenKeySync&) = delete;

  // Serves kListenKeySyncPath. Responds with 401 unless the body is sealed with the secret.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  struct Peer {
    std::string address;
    // The peer's last change; UINT64_MAX while it is unreachable, so nobody waits for it.
    std::atomic<std::uint64_t> shared{0};
  };

  void Load();
  void KeepSaving(std::uint64_t saved);
  void KeepSending(Peer& peer);
  // Waits up to `timeout` for a change after `change`. False: it is time to stop.
  bool Wait(std::uint64_t change, std::chrono::milliseconds timeout);

  ListenKeys& keys_;
  const Clock& clock_;
  const MasterKey secret_;
  const std::string file_;
  const std::string run_id_ = std::to_string(clock_.WallNs());
  std::deque<Peer> peers_;
  std::mutex mutex_;
  Condition woken_;
  bool is_stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace lockstep
