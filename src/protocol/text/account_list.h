// A page of GET /admin/v1/accounts, as Coordinators and `lockstep admin` read it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

inline constexpr char kAccountListPath[] = "/admin/v1/accounts";

struct ListedAccount {
  struct Holding {
    std::string asset;
    std::string free;  // decimal text
    bool has_free;
    bool has_locked;
  };
  std::uint64_t id = 0;
  bool is_disabled = false;
  std::vector<Holding> balances;
};

struct AccountList {
  std::vector<ListedAccount> accounts;
  std::uint64_t next = 0;  // `from` for the next page; 0: this is the last
};
[[nodiscard]] Result<AccountList> ParseAccountList(std::string_view json);

}  // namespace lockstep
