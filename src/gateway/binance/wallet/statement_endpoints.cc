#include "gateway/binance/wallet/statement_endpoints.h"

#include <string>
#include <utility>

#include "gateway/ledger/ledger_requests.h"
#include "history/liabilities/proof_file.h"

namespace lockstep {
namespace {

ApiResponse ProofResponse(Result<std::string> proof) {
  if (proof) {
    return {.body = std::move(*proof)};
  }
  const bool is_absent = proof.error().code() == StatusCode::kNotFound;
  ApiError error = MakeError(is_absent ? ErrorKind::kNotFound : ErrorKind::kDisconnected);
  error.message = is_absent ? "No proof of liabilities has been published."
                            : "The proof of liabilities cannot be read.";
  return ErrorResponse(error);
}

}  // namespace

StatementEndpoints::StatementEndpoints(const EndpointContext& context, IoThread& loop,
                                       const std::string& data_directory)
    : EndpointGroup(context),
      loop_(loop),
      proof_path_(data_directory + "/" + std::string(kProofFileName)) {}

void StatementEndpoints::Statement(const ApiCall& call, ParameterReader& reader) {
  const std::string cluster = state_.partition == nullptr ? "" : state_.partition->own();
  if (reader.Optional("cluster").value_or(cluster) != cluster) {
    reader.Fail(ErrorKind::kInvalidParameter, "cluster");
  }
  BooksLookup lookup = ReadStatementRequest(reader, call.identity.account, cluster);
  if (ValidateParameters(call, reader)) {
    history_.Read(call, std::move(lookup), [](const ApiCall& original, const ApiResponse& page) {
      original.reply->Send(page);
    });
  }
}

void StatementEndpoints::LiabilityProof(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const std::string customer = history_.CustomerOf(call);
  if (!proof_turns_.Begin(customer, [this, call, customer] { ReadProof(call, customer); })) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void StatementEndpoints::ReadProof(const ApiCall& call, const std::string& customer) {
  const bool is_sent = proof_reader_.TryPost(
      [this, customer, account = call.identity.account, reply = call.reply]() mutable {
        // The reply is moved, so that the loop destroys it.
        loop_.Post([this, customer, reply = std::move(reply),
                    response = ProofResponse(ReadProofJson(proof_path_, account))] {
          proof_turns_.End(customer);
          reply->Send(response);
        });
      });
  if (!is_sent) {
    loop_.Post([this, customer] { proof_turns_.End(customer); });
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
