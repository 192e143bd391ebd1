// Lets the order port listen only during a tenure: an unbroken period in which this node accepts
// commands. A client that finds the port closed tries its next address.
//
// Between two tenures, in this order:
//
//   1. The port stops listening, but stays bound.
//   2. Each loop ends its sessions of the order port, which then submit nothing more.
//   3. Once the node accepts commands, CLOSE_ALL ends their connections in the engine.
//   4. The port listens.
//
// So no step of an old connection follows CLOSE_ALL, and no step of a new one precedes it.
// Threads: the first loop's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>

#include "base/leadership.h"
#include "gateway/fix/server/fix_loop.h"
#include "gateway/fix/session/fix_services.h"
#include "net/listener.h"

namespace lockstep::fix {

class OrderPortGate {
 public:
  // The loops must outlive the gate. Call before they start.
  explicit OrderPortGate(std::span<const std::unique_ptr<Loop>> loops);

  // Takes control of a suspended listener. It listens on return if the node accepts commands.
  void Begin(Listener& listener);
  void SetStorageFailed(bool has_failed);
  // Closes the port permanently. The current tenure goes on for its sessions.
  void Shut();

  [[nodiscard]] bool is_listening() const { return is_listening_; }

 private:
  [[nodiscard]] std::uint64_t CurrentEpoch() const;
  void Review();
  void EndTenure();
  [[nodiscard]] bool SubmitCloseAll();
  void StartListening();
  void StopListening();

  const std::span<const std::unique_ptr<Loop>> loops_;
  Services& services_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
  Listener* listener_ = nullptr;                       // null before Begin and after Shut
  std::uint64_t epoch_ = Leadership::kNoIngressEpoch;  // of the current tenure
  std::size_t loops_ending_ = 0;
  bool has_storage_failed_ = false;
  bool is_listening_ = false;
  bool has_logged_error_ = false;
};

}  // namespace lockstep::fix
