// The requests for a statement and a trial balance, which customers and operators share.
//
// Errors: a bad parameter fails the reader; the caller must then drop the lookup. The caller also
// checks for unread parameters, and checks HistoryView::status after the lookup.
// Threads: a lookup runs on the history thread and formats its response there.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "history/api/history.h"

namespace lockstep {

using BooksLookup = std::function<ApiResponse(const HistoryView&)>;

// Reads startTime, endTime, limit, after and format. Without an account, the statement has the
// house's rows and the rows of all accounts. `cluster` is the name that the response shows.
[[nodiscard]] BooksLookup ReadStatementRequest(ParameterReader& reader,
                                               std::optional<AccountId> account,
                                               std::string cluster);

// Reads startTime and endTime, which must be whole minutes, and format.
[[nodiscard]] BooksLookup ReadTrialBalanceRequest(ParameterReader& reader, std::string cluster);

}  // namespace lockstep
