#include "services/coordinator/cluster_removal.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {
namespace {

// Counts the transfers before and after it reads the accounts, so that it misses no moving funds.
struct RemovalCheck : std::enable_shared_from_this<RemovalCheck> {
  void Refuse(const std::string& reason) const {
    done({StatusCode::kAlreadyExists, "cluster " + removal.cluster + " " + reason});
  }

  template <class Page, class Use>
  void Read(const std::string& cluster, std::string_view path, const RestParameters& parameters,
            Result<Page> (*parse)(std::string_view), const Use& use) {
    const auto failed = [self = shared_from_this()](const std::string& reason) {
      self->Refuse("may hold customers' funds; --abandon gives them up. " + reason);
    };
    calls->Send(
        cluster, HttpMethod::kGet, path, parameters,
        [parse, use, failed](const std::string& body) {
          const auto page = parse(body);
          page ? use(*page) : failed(page.error().message());
        },
        failed);
  }

  // Asks each peer, and then the cluster itself.
  void CountTransfers(std::size_t index) {
    const bool is_own = index == removal.peers.size();
    if (is_own && !removal.has_responded) {
      return done(Status::Ok());
    }
    const auto use = [this, index, is_own](const TransferList& list) {
      for (const ClusterPair& pair : list.clusters) {
        if (!is_own && pair.cluster != removal.cluster) {
          continue;
        }
        if (pair.open != 0) {
          return Refuse("has open transfers");
        }
        removal.has_responded = true;
        (has_read_accounts ? sent_after : sent_before) += pair.last_sent;
      }
      if (!is_own) {
        return CountTransfers(index + 1);
      }
      if (!has_read_accounts) {
        return ReadAccounts(0);
      }
      sent_after == sent_before ? done(Status::Ok()) : Refuse("has new transfers");
    };
    Read(is_own ? removal.cluster : removal.peers[index], "/admin/v1/transfers", {},
         ParseTransferList, use);
  }

  void ReadAccounts(std::uint64_t from) {
    const auto use = [this](const AccountList& page) {
      for (const ListedAccount& account : page.accounts) {
        if (!account.balances.empty()) {
          return Refuse("holds customers' funds, such as the " + account.balances.front().asset +
                        " of account " + std::to_string(account.id) +
                        ": move them with `lockstep admin cluster drain --funds`");
        }
      }
      has_read_accounts = page.next == 0;
      has_read_accounts ? CountTransfers(0) : ReadAccounts(page.next);
    };
    Read(removal.cluster, kAccountListPath, RestParameters().Add("from", from), ParseAccountList,
         use);
  }

  OperatorCalls* calls = nullptr;
  ClusterRemoval removal;
  std::function<void(const Status&)> done;
  std::uint64_t sent_before = 0;
  std::uint64_t sent_after = 0;
  bool has_read_accounts = false;
};

}  // namespace

void CheckRemoval(OperatorCalls& calls, const ClusterRemoval& removal,
                  const std::function<void(const Status&)>& done) {
  const auto check = std::make_shared<RemovalCheck>();
  check->calls = &calls;
  check->removal = removal;
  check->done = done;
  check->CountTransfers(0);
}

}  // namespace lockstep
