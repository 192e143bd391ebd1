// What a customer needs to check the books: a statement, and a path in the proof of liabilities.
#pragma once

#include <cstddef>
#include <string>

#include "base/threads/work_queue.h"
#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/common/read_turns.h"
#include "net/io_thread.h"

namespace lockstep {

class StatementEndpoints : public EndpointGroup {
 public:
  StatementEndpoints(const EndpointContext& context, IoThread& loop,
                     const std::string& data_directory);

  void Statement(const ApiCall& call, ParameterReader& reader);
  void LiabilityProof(const ApiCall& call, ParameterReader& reader);

 private:
  static constexpr std::size_t kMaxWaitingProofs = 256;

  void ReadProof(const ApiCall& call, const std::string& customer);

  IoThread& loop_;
  const std::string proof_path_;
  ReadTurns proof_turns_;
  WorkQueue proof_reader_{"proofs", ThreadKind::kBackground, kMaxWaitingProofs,
                          WorkQueue::Start::kOnFirstTask};
};

}  // namespace lockstep
