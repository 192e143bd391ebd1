#include "protocol/text/account_list.h"

#include <string>
#include <string_view>

#include "protocol/text/json_reader.h"

namespace lockstep {

Result<AccountList> ParseAccountList(std::string_view json) {
  return ReadJson<AccountList>(json, "a list of accounts", [](JsonReader& page, AccountList& list) {
    page.Take("next", list.next);
    page.ForEach("accounts", [&](JsonReader& row) {
      ListedAccount& account = list.accounts.emplace_back();
      row.Take("accountId", account.id);
      account.is_disabled = row.Text("status") == "DISABLED";
      row.ForEach("balances", [&](JsonReader& balance) {
        const auto has = [&](const char* name) {
          return balance.Text(name).find_first_not_of("0.") != std::string::npos;
        };
        account.balances.push_back(
            {balance.Text("asset"), balance.Text("free"), has("free"), has("locked")});
      });
    });
    return Status::Ok();
  });
}

}  // namespace lockstep
