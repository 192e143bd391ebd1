// The scans of open orders that are under way. They deliver their pieces in turn.
//
// Threads: one.
#pragma once

#include <functional>
#include <list>
#include <utility>

#include "history/api/history.h"
#include "history/store/open_order_scan.h"

namespace lockstep {

class RunningScans {
 public:
  // Delivers the first piece at once.
  void Start(OpenOrderScan scan, std::function<void(OpenPiece)> on_piece) {
    scans_.emplace_front(std::move(scan), std::move(on_piece));
    Continue();
  }

  // Delivers one piece. Returns false if there is no scan.
  bool Continue() {
    if (scans_.empty()) {
      return false;
    }
    auto& [scan, on_piece] = scans_.front();
    OpenPiece piece = scan.Next();
    const bool is_last = piece.max_remaining == 0;
    on_piece(std::move(piece));
    if (is_last) {
      scans_.pop_front();
    } else {
      scans_.splice(scans_.end(), scans_, scans_.begin());
    }
    return true;
  }

  void Finish() {
    while (Continue()) {
    }
  }

 private:
  std::list<std::pair<OpenOrderScan, std::function<void(OpenPiece)>>> scans_;
};

}  // namespace lockstep
