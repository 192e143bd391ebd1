#include "coordinator/coordinator.h"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "coordinator/action_driver.h"
#include "coordinator/admin_router.h"
#include "coordinator/map_changes.h"
#include "coordinator/map_keeper.h"
#include "coordinator/map_readers.h"
#include "coordinator/migration_driver.h"
#include "coordinator/node_registry.h"
#include "coordinator/transfer_driver.h"
#include "gateway/admin/audit_reader.h"
#include "gateway/admin/audited_actions.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/contracts.h"
#include "protocol/text/json_writer.h"
#include "relay/cluster_calls.h"
#include "routing/partition_state.h"

namespace lockstep {
namespace {

using Finish = AuditedActions::Finish;
using Task = AuditedActions::Task;

constexpr std::uint64_t kEndpoint = 2'000;  // part of the request id
constexpr std::string_view kOwnRoot = "/coordinator";
constexpr std::string_view kNodeMarkets = "/admin/v1/symbol";
constexpr std::string_view kNodeAudit = "/admin/v1/audit";
constexpr std::string_view kNodeOperator = "/admin/v1/operator";
constexpr ClusterCalls::Limits kReportLimits{.deadline = std::chrono::seconds(20),
                                             .attempt = std::chrono::seconds(20)};

std::string EpochMember(std::uint64_t epoch) { return "\"epoch\":" + std::to_string(epoch); }

PartitionCluster ReadCluster(ParameterReader& reader) {
  PartitionCluster cluster{.name = std::string(reader.Mandatory("cluster")), .nodes = {}};
  auto nodes = ParsePartitionNodes(reader.Mandatory("nodes"));
  if (nodes) {
    cluster.nodes = std::move(*nodes);
  } else if (!reader.failed()) {
    reader.Fail(ErrorKind::kInvalidJsonParameter, "nodes");
  }
  return cluster;
}

PlacedSymbol ReadPlacement(ParameterReader& reader) {
  PlacedSymbol symbol;
  symbol.symbol = reader.Mandatory("symbol");
  symbol.market =
      reader.Optional("market").value_or(IsContractName(symbol.symbol) ? kPerpetualMarket : "SPOT");
  static_cast<void>(reader.Mandatory("symbolId"));
  const std::int64_t id = reader.Integer("symbolId").value_or(0);
  if (id < 1 || id > UINT32_MAX) {
    reader.Fail(ErrorKind::kInvalidParameter, "symbolId");
  }
  symbol.id = static_cast<std::uint32_t>(id);
  symbol.cluster = reader.Mandatory("cluster");
  return symbol;
}

}  // namespace

class Coordinator::Impl final : public HttpHandler {
 public:
  explicit Impl(const Dependencies& deps)
      : client_(deps.loop),
        keeper_(deps.store, deps.loop, [this] { OnMap(); }),
        registry_(deps.loop, client_, deps.clock, [this] { OnReports(); }),
        readers_(deps.loop, deps.clock, keeper_, registry_),
        calls_(deps.loop, client_, deps.clock, [this] { return state_; }, {}),
        report_calls_(
            deps.loop, client_, deps.clock, [this] { return state_; }, kReportLimits),
        operator_calls_(deps.clock, calls_, deps.operator_key),
        transfers_(deps.loop, operator_calls_),
        migrations_(deps.loop, operator_calls_, keeper_),
        actions_({.clock = deps.clock,
                  .keys = deps.keys,
                  .audit = deps.audit,
                  .loop = deps.loop,
                  .endpoint = kEndpoint}),
        action_driver_(deps.loop, deps.clock, deps.store, keeper_, operator_calls_),
        router_({.clock = deps.clock,
                 .keys = deps.keys,
                 .keeper = keeper_,
                 .calls = calls_,
                 .report_calls = report_calls_,
                 .actions = actions_,
                 .driver = action_driver_,
                 .client = client_,
                 .auth_service = deps.auth_service}),
        audit_(deps.audit),
        loop_(deps.loop),
        clock_(deps.clock) {}

  Status Start() { return keeper_.Start(); }
  void Stop() {
    action_driver_.Stop();
    keeper_.Stop();
  }
  void Begin(PartitionCluster own, std::vector<PlacedSymbol> symbols) {
    keeper_.Apply(
        [own = std::move(own), symbols = std::move(symbols)](PartitionMap& map) {
          if (map.epoch != 0) {
            return Status::Ok();
          }
          Status status = SetCluster(map, own);
          for (const PlacedSymbol& symbol : symbols) {
            status = status.ok() ? PlaceSymbol(map, symbol) : status;
          }
          return status;
        },
        [](const Result<std::uint64_t>&) {});
  }
  [[nodiscard]] Status Problem() const { return keeper_.Problem(); }
  MapReaders& readers() { return readers_; }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    const std::string_view path = request.path();
    const HttpMethod method = request.method();
    if (method == HttpMethod::kGet && path == "/coordinator/v1/map") {
      readers_.HandleMap(request, std::move(responder));
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/nodes") {
      readers_.HandleNodes(request, std::move(responder));
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/exchangeInfo") {
      responder->Send(
          {.status = kHttpOk, .body = JoinExchangeInfo(registry_.ExchangeInfo(), clock_.WallNs())});
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/moves") {
      responder->Send({.status = kHttpOk, .body = MigrationsJson()});
    } else if (path == "/coordinator/v1/cluster" || path == "/coordinator/v1/placement") {
      HandleChange(request, responder);
    } else if (path == "/coordinator/v1/move") {
      HandleMigration(request, responder);
    } else if (path == "/coordinator/v1/cluster/custody") {
      HandleCustodyCluster(request, responder);
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/actions") {
      router_.ShowActions(request, responder);
    } else if (method == HttpMethod::kGet && path == "/coordinator/v1/customer") {
      router_.FindCustomer(request, responder);
    } else if (path.starts_with(kOwnRoot)) {
      HandleAdmin(request, std::string("/admin").append(path.substr(kOwnRoot.size())), responder);
    } else {
      HandleAdmin(request, path, responder);
    }
  }

 private:
  void OnMap() {
    registry_.Follow(keeper_.map());
    readers_.OnMap(keeper_.map());
    transfers_.Follow(keeper_.map());
    migrations_.Follow(keeper_.map());
    OnReports();
    action_driver_.Follow(keeper_.map());
  }

  void OnReports() {
    state_ = std::make_shared<const PartitionState>(PartitionState::Parts{
        .map = keeper_.map(), .nodes = registry_.Reports().nodes, .info = {}});
    readers_.OnReports();
  }

  [[nodiscard]] std::string MigrationsJson() const {
    return JsonObject([&](JsonWriter& json) {
      json.ObjectsField("moves", keeper_.map().migrations, [&](const ListedMigration& migration) {
        WriteMigration(json, migration);
        json.Field("waitsFor", migrations_.StallReason(migration.symbol));
      });
    });
  }

  void ShowAudit(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
    const auto respond = [&](ParameterReader& reader) {
      const AuditRange range = ReadAuditRange(reader);
      reader.CheckAllRead();
      if (reader.failed()) {
        return AuditedActions::Reject(*responder, *reader.error());
      }
      ReadAuditLines(audit_, loop_, range, [responder](ApiResponse response) {
        responder->Send({.status = response.status, .body = std::move(response.body)});
      });
    };
    actions_.Show("SHOW_AUDIT", request, *responder, respond, kReadingRoles);
  }

  // ---- map changes ----

  void HandleChange(const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
    const bool is_cluster = request.path() == "/coordinator/v1/cluster";
    if (request.method() == HttpMethod::kPut) {
      actions_.Run(is_cluster ? "SET_CLUSTER" : "PLACE_SYMBOL", request, responder,
                   [this, is_cluster](ParameterReader& reader) {
                     return is_cluster
                                ? ChangeTask([cluster = ReadCluster(reader)](PartitionMap& map) {
                                    return SetCluster(map, cluster);
                                  })
                                : ChangeTask([symbol = ReadPlacement(reader)](PartitionMap& map) {
                                    return PlaceSymbol(map, symbol);
                                  });
                   });
    } else if (request.method() == HttpMethod::kDelete) {
      actions_.Run(is_cluster ? "REMOVE_CLUSTER" : "REMOVE_SYMBOL", request, responder,
                   [this, is_cluster](ParameterReader& reader) {
                     const std::string name(reader.Mandatory(is_cluster ? "cluster" : "symbol"));
                     return ChangeTask([is_cluster, name](PartitionMap& map) {
                       return is_cluster ? RemoveCluster(map, name) : RemoveSymbol(map, name);
                     });
                   });
    } else {
      AuditedActions::Reject(*responder, MakeRouteError("PUT, DELETE"));
    }
  }

  void HandleCustodyCluster(const HttpRequest& request,
                            const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() != HttpMethod::kPut) {
      return AuditedActions::Reject(*responder, MakeRouteError("PUT"));
    }
    actions_.Run("SET_CUSTODY_CLUSTER", request, responder, [this](ParameterReader& reader) {
      return ChangeTask([name = std::string(reader.Mandatory("cluster"))](PartitionMap& map) {
        return SetCustodyCluster(map, name);
      });
    });
  }

  void HandleMigration(const HttpRequest& request,
                       const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kPost) {
      actions_.Run("MOVE_SYMBOL", request, responder, [this](ParameterReader& reader) {
        return ChangeTask([symbol = std::string(reader.Mandatory("symbol")),
                           to = std::string(reader.Mandatory("to"))](PartitionMap& map) {
          return BeginMigration(map, symbol, to);
        });
      });
    } else if (request.method() == HttpMethod::kDelete) {
      actions_.Run("CALL_OFF_MOVE", request, responder, [this](ParameterReader& reader) {
        return ChangeTask([symbol = std::string(reader.Mandatory("symbol"))](PartitionMap& map) {
          return AbortMigration(map, symbol, "cancelled by an operator");
        });
      });
    } else {
      AuditedActions::Reject(*responder, MakeRouteError("POST, DELETE"));
    }
  }

  Task ChangeTask(MapKeeper::Change change) {
    return [this, change = std::move(change)](const Finish& finish) {
      keeper_.Apply(change, [finish](const Result<std::uint64_t>& epoch) {
        finish(epoch ? Result<std::string>(EpochMember(*epoch)) : std::unexpected(epoch.error()));
      });
    };
  }

  // ---- the clusters' admin API ----

  // `path` is the same request's path on a node.
  void HandleAdmin(const HttpRequest& request, std::string_view path,
                   const std::shared_ptr<HttpResponder>& responder) {
    if (request.method() == HttpMethod::kGet && path == kNodeAudit) {
      ShowAudit(request, responder);
    } else if (request.method() == HttpMethod::kGet && path == kNodeOperator) {
      router_.ShowOperator(request, *responder);
    } else if (request.method() == HttpMethod::kPost && path == kNodeMarkets) {
      actions_.Run("LIST_SYMBOL", request, responder, [&](ParameterReader& reader) {
        const PlacedSymbol symbol = ReadPlacement(reader);
        reader.IgnoreOthers();
        return ListingTask(symbol, ToNodeRequest(request, path));
      });
    } else {
      router_.Handle(request, path, responder);
    }
  }

  // Creates the market first, then adds it to the map; until then no node accepts orders for it. If
  // this is interrupted, the operator repeats the request or places the symbol separately.
  Task ListingTask(const PlacedSymbol& symbol, std::shared_ptr<const RelayedRequest> relayed) {
    return [this, symbol, relayed = std::move(relayed)](const Finish& finish) {
      PartitionMap trial = keeper_.map();
      if (Status possible = PlaceSymbol(trial, symbol); !possible.ok()) {
        return finish(std::unexpected(possible));
      }
      calls_.Send(
          symbol.cluster, ClusterCalls::Recipient::kLeader, relayed,
          [this, symbol, finish](const HttpResult& response) {
            if (response.status != kHttpOk) {
              return finish(Error(
                  response.status < 500 ? StatusCode::kInvalidArgument : StatusCode::kUnavailable,
                  "cluster " + symbol.cluster + ": " + response.body));
            }
            ChangeTask([symbol](PartitionMap& map) { return PlaceSymbol(map, symbol); })(finish);
          });
    };
  }

  HttpClient client_;
  MapKeeper keeper_;
  NodeRegistry registry_;
  MapReaders readers_;
  std::shared_ptr<const PartitionState> state_;
  ClusterCalls calls_;
  ClusterCalls report_calls_;
  OperatorCalls operator_calls_;
  TransferDriver transfers_;
  MigrationDriver migrations_;
  AuditedActions actions_;
  ActionDriver action_driver_;
  AdminRouter router_;
  AuditLog& audit_;
  IoThread& loop_;
  const Clock& clock_;
};

Coordinator::Coordinator(const Dependencies& deps) : impl_(std::make_unique<Impl>(deps)) {}

Coordinator::~Coordinator() = default;

Status Coordinator::Start() { return impl_->Start(); }
void Coordinator::Stop() { impl_->Stop(); }
void Coordinator::Begin(PartitionCluster own, std::vector<PlacedSymbol> symbols) {
  impl_->Begin(std::move(own), std::move(symbols));
}
Status Coordinator::Problem() const { return impl_->Problem(); }
HttpHandler& Coordinator::admin() { return *impl_; }

std::vector<WebRoute> Coordinator::Routes() {
  // Always serve, because nodes request the map during startup.
  return {{.path = "/coordinator", .http = impl_.get(), .always_serves = true},
          {.path = "/coordinator/v1/map/stream", .websocket = &impl_->readers()}};
}

}  // namespace lockstep
