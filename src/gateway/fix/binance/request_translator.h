// Translates a trading request of Binance's dialect (D, F, q, E, XCN, XAK) into a command.
//
// Cost: the translator reuses its strings, so a usual request allocates nothing. An order list, an
// error and a generated id do.
// Threads: one at a time.
#pragma once

#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/reference_data.h"

namespace lockstep {
class PartitionView;
}  // namespace lockstep

namespace lockstep::fix::binance {

class RestParameters;

[[nodiscard]] bool IsTradingRequest(MsgType type);

class RequestTranslator {
 public:
  // With a null `partition`, all symbols belong to this cluster.
  RequestTranslator(const ReferenceData& reference, const PartitionView* partition)
      : reference_(reference), partition_(partition) {}

  // Requires a trading request that has passed Validate.
  [[nodiscard]] ApiResult<CommandBytes> Translate(const Message& message, const RequestId& id);

  // The last translated request: `place` of a D, `cancel` of an F, or all of an XCN.
  [[nodiscard]] const CancelReplaceRequest& last() const { return last_; }

 private:
  ApiResult<CommandBytes> TranslateCancel(RestParameters& parameters, const RequestId& id);
  ApiResult<CommandBytes> TranslateAmend(RestParameters& parameters, const RequestId& id);
  ApiResult<CommandBytes> TranslateCancelAndNew(const Message& message, RestParameters& parameters,
                                                const RequestId& id);

  const ReferenceData& reference_;
  const PartitionView* const partition_;
  CancelReplaceRequest last_;
  AmendRequest amend_;
};

}  // namespace lockstep::fix::binance
