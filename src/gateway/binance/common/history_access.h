// Asks history, and brings its answers back to the trading loop.
#pragma once

#include <functional>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/order_submitter.h"
#include "history/api/history.h"
#include "net/io_thread.h"

namespace lockstep {

class HistoryAccess final : public OutcomeRebuilder {
 public:
  HistoryAccess(const GatewayState& state, History& history, IoThread& trading)
      : state_(state), history_(history), trading_(trading) {}

  // Calls `question(view)` on history's thread once the view includes everything that a client can
  // know, then `then(result)` on the loop. If history lacks something, `call` is refused: a client
  // would mistake half a list for the whole one.
  template <class Question, class Then>
  void Ask(const ApiCall& call, Question question, Then then) {
    history_.Ask(state_.PositionToRead(),
                 [&trading = trading_, call = ApiCall(call), question = std::move(question),
                  then = std::move(then)](const HistoryView& view) mutable {
                   auto rows = question(view);
                   // Moved, so that it is destroyed on the loop.
                   if (view.status().ok()) {
                     trading.Post([rows = std::move(rows), call = std::move(call),
                                   then = std::move(then)] { then(rows); });
                   } else {
                     trading.Post([call = std::move(call), then = std::move(then)] {
                       call.Refuse(MakeError(ErrorKind::kDisconnected));
                     });
                   }
                 });
  }

  void Rebuild(AccountId account, SymbolId symbol, const Replayed& replayed,
               std::function<void(CommandOutcome)> done) override;

 private:
  const GatewayState& state_;
  History& history_;
  IoThread& trading_;
};

}  // namespace lockstep
