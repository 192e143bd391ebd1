// Owns one loop's endpoint classes, and maps each EndpointId to its handler.
//
// Threads: the trading loop.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "gateway/binance/batch_endpoints.h"
#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/common/market_endpoints.h"
#include "gateway/binance/futures/algo_endpoints.h"
#include "gateway/binance/futures/futures_account_endpoints.h"
#include "gateway/binance/futures/futures_history_endpoints.h"
#include "gateway/binance/futures/futures_market_endpoints.h"
#include "gateway/binance/futures/order_endpoints.h"
#include "gateway/binance/futures/setting_endpoints.h"
#include "gateway/binance/listen_keys/listen_key_endpoints.h"
#include "gateway/binance/spot/account_endpoints.h"
#include "gateway/binance/spot/exchange_info.h"
#include "gateway/binance/spot/list_endpoints.h"
#include "gateway/binance/spot/trade_endpoints.h"
#include "gateway/binance/spot/transfer_endpoints.h"
#include "gateway/binance/wallet/capital_endpoints.h"
#include "gateway/binance/wallet/payment_history_endpoints.h"
#include "gateway/binance/wallet/statement_endpoints.h"
#include "gateway/binance/wallet/sub_account_endpoints.h"
#include "gateway/binance/wallet/wallet_endpoints.h"

namespace lockstep {

class EndpointHandlers {
 public:
  EndpointHandlers(const EndpointContext& context, StreamFeed& feed, ListenKeys& listen_keys,
                   IoThread& trading, const KeyStore& keys, const std::string& data_directory,
                   ClusterMembership* cluster, CapitalEndpoints::IsWitnessed is_witnessed);
  EndpointHandlers(const EndpointHandlers&) = delete;
  EndpointHandlers& operator=(const EndpointHandlers&) = delete;

  // Calls the handler of an authorized request.
  void Dispatch(const ApiCall& call, ParameterReader& reader);

 private:
  struct Row {
    EndpointId id;
    EndpointHandler handler;
  };

  [[nodiscard]] std::vector<Row> MarketTable();  // serves both /api and /fapi
  [[nodiscard]] std::vector<Row> SpotTable();
  [[nodiscard]] std::vector<Row> FuturesTable();
  [[nodiscard]] std::vector<Row> WalletTable();
  // /sapi/v1/asset/transfer, whose `type` selects the futures wallet or another cluster.
  void UniversalTransfer(const ApiCall& call, ParameterReader& reader);
  void UniversalTransferHistory(const ApiCall& call, ParameterReader& reader);

  const EndpointContext context_;
  MarketEndpoints market_;
  SpotExchangeInfo exchange_info_;
  FuturesMarketEndpoints futures_market_;
  ListenKeyEndpoints listen_keys_;
  CapitalEndpoints capital_;
  SubAccountEndpoints sub_accounts_;
  StatementEndpoints statements_;
  PaymentHistoryEndpoints payments_{context_};
  BatchEndpoints batch_{context_};
  TradeEndpoints trade_{context_};
  ListEndpoints lists_{context_};
  AccountEndpoints account_{context_};
  TransferEndpoints transfer_{context_};
  WalletEndpoints wallet_{context_};
  FuturesOrderEndpoints futures_orders_{context_};
  FuturesHistoryEndpoints futures_history_{context_};
  AlgoEndpoints algo_{context_};
  FuturesAccountEndpoints futures_account_{context_};
  SettingEndpoints settings_{context_};
  std::array<EndpointHandler, 256> handlers_;  // indexed by EndpointId, which is one byte
};

}  // namespace lockstep
