// Simulated connections between clients and nodes. Like TCP, a connection delivers bytes in order
// and without loss, but delayed and fragmented. It may break at any moment, and one end may notice
// much later than the other.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/byte_stream.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

using Bytes = std::vector<std::byte>;

class Wire;

// A listener at an address.
class Server {
 public:
  virtual ~Server() = default;
  virtual void OnConnected(std::shared_ptr<Wire> wire) = 0;
  virtual void OnBytes(const std::shared_ptr<Wire>& wire, Bytes bytes) = 0;
  virtual void OnClosed(const std::shared_ptr<Wire>& wire) = 0;
};

class Network {
 public:
  explicit Network(Timeline& timeline) : timeline_(timeline) {}

  void Listen(const std::string& address, Server& server) { servers_[address] = &server; }
  // The process has exited, which breaks its connections. With `is_silent`, the clients are not
  // notified, as after a power failure.
  void Leave(const std::string& address, bool is_silent);
  // Blocks or unblocks all traffic to and from this address.
  void Cut(const std::string& address, bool is_cut) { cuts_[address] = is_cut; }
  // Breaks a random connection.
  void BreakOne();

  // `wake` is called when something arrives at the client.
  [[nodiscard]] std::unique_ptr<ByteStream> Connect(const std::string& address,
                                                    std::function<void()> wake);

 private:
  friend class Wire;
  friend class ClientStream;

  [[nodiscard]] Server* Find(const std::string& address) const;
  [[nodiscard]] bool IsCut(const std::string& address) const;
  [[nodiscard]] std::int64_t DelayNs();

  Timeline& timeline_;
  std::map<std::string, Server*> servers_;
  std::map<std::string, bool> cuts_;
  std::vector<std::weak_ptr<Wire>> wires_;
};

// One connection. Both ends keep it alive.
class Wire : public std::enable_shared_from_this<Wire> {
 public:
  Wire(Network& network, std::string address, std::function<void()> wake)
      : network_(network), address_(std::move(address)), wake_(std::move(wake)) {}

  // ---- the node's end ----
  void SendDown(Bytes bytes);
  void CloseAtNode();

 private:
  friend class Network;
  friend class ClientStream;

  // One direction of the connection, with in-order delivery.
  struct Direction {
    std::deque<std::function<void()>> waiting;
    std::int64_t arrives_ns = 0;  // when the last item arrives
  };
  void Send(Direction& direction, std::function<void()> arrival);
  void Arrive(Direction& direction);
  void Break(bool is_silent);

  Network& network_;
  const std::string address_;
  std::function<void()> wake_;  // empty: the client has closed its end
  Direction up_;
  Direction down_;
  bool is_open_at_node_ = false;
  Bytes arrived_;  // at the client
  std::size_t read_ = 0;
  bool has_ended_ = false;  // as seen by the client
};

}  // namespace lockstep::simulation
