<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The single definition of every message in the log and in version 1 of the binary protocol. The build generates the codecs from it.

  Rules: fields are only ever added (sinceVersion), never moved or reused. 0 means "none" for every id, and "not given" for
  every optional price or quantity. Numbers use these units:
    price          signed 64 bit, in ticks: units of 10^-priceScale of the symbol, in the quote asset
    quantity       signed 64 bit, in lots: units of 10^-quantityScale of the symbol, in the base asset
    amount         signed 64 bit, in the asset's smallest unit: 10^-scale of the asset
    *Ns            signed 64 bit, nanoseconds since 1970-01-01 UTC
  Template ids: 1-29 commands (logged) · 30-32 entry framing · 33-36 perpetual contract commands · 37 durable sessions · 38 records · 39 timelines · 40-69 events, but for the commands 64, 65, 68 and 69 · 70-79 queries and their responses ·
  80-93 session and subscription messages of the binary gateway · 94-95 listing commands · 96-97 market news · 99 copied terms · 100-102 derived market data · 103-109 networks and deposits · 110-119 custody commands · 120-127 their events.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="lockstep.sbe" id="7001" version="1" semanticVersion="1.0"
                   description="Lockstep commands, events and session messages" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader" description="Template identifiers and length of the message root">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="Repeating group dimensions">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="varString" description="ASCII text of at most 254 bytes">
      <type name="length" primitiveType="uint8" maxValue="254"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="ASCII"/>
    </composite>

    <composite name="CommandHeader" description="48 bytes. Starts every command. The client sets the request id and leaves the rest 0 for the gateway to fill in. flags = 1 marks a sequenced request: requestIdLow is its number in the series requestIdHigh">
      <type name="originNode" primitiveType="uint16"/>
      <type name="flags" primitiveType="uint16"/>
      <type name="reserved" primitiveType="uint32" description="If the command is about a sub-account, its owner's main account"/>
      <type name="originSession" primitiveType="uint64"/>
      <type name="requestIdHigh" primitiveType="uint64"/>
      <type name="requestIdLow" primitiveType="uint64"/>
      <type name="account" primitiveType="uint64"/>
      <type name="gatewayReceivedNs" primitiveType="int64"/>
    </composite>
    <composite name="EventHeader" description="48 bytes. Starts every event">
      <type name="position" primitiveType="int64"/>
      <type name="timestampNs" primitiveType="int64"/>
      <type name="account" primitiveType="uint64"/>
      <type name="symbolSequence" primitiveType="uint64"/>
      <type name="symbol" primitiveType="uint32"/>
      <type name="eventIndex" primitiveType="uint32"/>
      <type name="commandIndex" primitiveType="uint16"/>
      <type name="flags" primitiveType="uint16"/>
      <type name="reserved" primitiveType="uint32"/>
    </composite>
    <composite name="ReplyHeader" description="64 bytes. Follows EventHeader in private events: the event's sequence number, the request that caused it, and its timestamps">
      <type name="privateSequence" primitiveType="uint64"/>
      <type name="originSession" primitiveType="uint64"/>
      <type name="requestIdHigh" primitiveType="uint64"/>
      <type name="requestIdLow" primitiveType="uint64"/>
      <type name="receivedNs" primitiveType="int64"/>
      <type name="matchedNs" primitiveType="int64"/>
      <type name="sentNs" primitiveType="int64"/>
      <type name="originNode" primitiveType="uint16"/>
      <type name="reserved16" primitiveType="uint16"/>
      <type name="reserved32" primitiveType="uint32"/>
    </composite>

    <composite name="ListedOrder" description="40 bytes. One order in a PlaceOrderList, with the fields and attributes of NewOrder. orderType 0 means that the order is absent">
      <type name="price" primitiveType="int64"/>
      <type name="quantity" primitiveType="int64"/>
      <type name="stopPrice" primitiveType="int64"/>
      <type name="displayQuantity" primitiveType="int64"/>
      <type name="trailingDelta" primitiveType="uint32"/>
      <type name="side" primitiveType="uint8"/>
      <type name="orderType" primitiveType="uint8"/>
      <type name="timeInForce" primitiveType="uint8"/>
      <type name="selfTradePrevention" primitiveType="uint8"/>
    </composite>

    <enum name="Side" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="LIMIT">1</validValue>
      <validValue name="MARKET">2</validValue>
      <validValue name="LIMIT_MAKER">3</validValue>
      <validValue name="STOP_LOSS">4</validValue>
      <validValue name="STOP_LOSS_LIMIT">5</validValue>
      <validValue name="TAKE_PROFIT">6</validValue>
      <validValue name="TAKE_PROFIT_LIMIT">7</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="MARKET requires IOC; LIMIT_MAKER requires GTC">
      <validValue name="NONE">0</validValue>
      <validValue name="GTC">1</validValue>
      <validValue name="IOC">2</validValue>
      <validValue name="FOK">3</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="EXPIRE_TAKER">1</validValue>
      <validValue name="EXPIRE_MAKER">2</validValue>
      <validValue name="EXPIRE_BOTH">3</validValue>
      <validValue name="DECREMENT">4</validValue>
      <validValue name="TRANSFER">5</validValue>
    </enum>
    <enum name="OrderStatus" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="NEW">1</validValue>
      <validValue name="PARTIALLY_FILLED">2</validValue>
      <validValue name="FILLED">3</validValue>
      <validValue name="CANCELED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="EXPIRED_IN_MATCH">6</validValue>
      <validValue name="REJECTED">7</validValue>
      <validValue name="PENDING_NEW">8</validValue>
    </enum>
    <enum name="ExecType" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="NEW">1</validValue>
      <validValue name="TRADE">2</validValue>
      <validValue name="CANCELED">3</validValue>
      <validValue name="REPLACED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="TRADE_PREVENTION">6</validValue>
      <validValue name="STATUS">7</validValue>
    </enum>
    <enum name="EndReason" encodingType="uint8" description="Why an order ended or shrank without a trade">
      <validValue name="NONE">0</validValue>
      <validValue name="CANCEL">1</validValue>
      <validValue name="CANCEL_ALL">2</validValue>
      <validValue name="CANCEL_REPLACE">3</validValue>
      <validValue name="IMMEDIATE_REMAINDER">4</validValue>
      <validValue name="FILL_OR_KILL">5</validValue>
      <validValue name="NO_LIQUIDITY">6</validValue>
      <validValue name="SELF_TRADE">7</validValue>
      <validValue name="AMEND">8</validValue>
      <validValue name="DISCONNECT">9</validValue>
      <validValue name="OCO_TRIGGER">10</validValue>
      <validValue name="OTO_PHASE_ONE_EXPIRED">11</validValue>
      <validValue name="REJECTED">12</validValue>
      <validValue name="PRICE_RANGE">13</validValue>
      <validValue name="LIQUIDATION">14</validValue>
      <validValue name="HOLDING_REDUCED">15</validValue>
      <validValue name="DELISTED">16</validValue>
      <validValue name="TRIGGERED">17</validValue>
      <validValue name="NO_EQUITY">18</validValue>
      <validValue name="GOOD_TILL_DATE">19</validValue>
      <validValue name="PRICE_PROTECTION">20</validValue>
      <validValue name="MIGRATION">21</validValue>
      <validValue name="FILL_LIMIT">22</validValue>
    </enum>
    <enum name="Liquidity" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="MAKER">1</validValue>
      <validValue name="TAKER">2</validValue>
    </enum>
    <enum name="BookAction" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="ADD">1</validValue>
      <validValue name="REDUCE">2</validValue>
      <validValue name="REMOVE">3</validValue>
      <validValue name="MOVE">4</validValue>
    </enum>
    <enum name="TradingStatus" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="TRADING">1</validValue>
      <validValue name="POST_ONLY">2</validValue>
      <validValue name="CANCEL_ONLY">3</validValue>
      <validValue name="HALT">4</validValue>
      <validValue name="CLOSED">5</validValue>
      <validValue name="AUCTION">6</validValue>
    </enum>
    <enum name="AccountStatus" encodingType="uint8" description="RESTRICTED and UNRESTRICTED need rules 10, and occur only in SetAccountStatus. Events show a restricted account as DISABLED">
      <validValue name="NONE">0</validValue>
      <validValue name="ACTIVE">1</validValue>
      <validValue name="DISABLED">2</validValue>
      <validValue name="RESTRICTED">3</validValue>
      <validValue name="UNRESTRICTED">4</validValue>
    </enum>
    <enum name="AccountTerm" encodingType="uint8" description="The setting that SetAccountTerms changes. NO_FEES removes the account's custom fees. FUTURES_FEES and NO_FUTURES_FEES need rules 9">
      <validValue name="NONE">0</validValue>
      <validValue name="FEES">1</validValue>
      <validValue name="NO_FEES">2</validValue>
      <validValue name="TRADE_GROUP">3</validValue>
      <validValue name="FUTURES_FEES">4</validValue>
      <validValue name="NO_FUTURES_FEES">5</validValue>
    </enum>
    <enum name="TermKind" encodingType="uint8" description="What a CopyTerm or a TermRow is about. VOLUME and the later values occur only in rows">
      <validValue name="NONE">0</validValue>
      <validValue name="FEES">1</validValue>
      <validValue name="FUTURES_FEES">2</validValue>
      <validValue name="TRADE_GROUP">3</validValue>
      <validValue name="TIER">4</validValue>
      <validValue name="OTHER_VOLUME">5</validValue>
      <validValue name="VOLUME">6</validValue>
      <validValue name="STATUS">7</validValue>
      <validValue name="REVISION">8</validValue>
    </enum>
    <enum name="CancelReplaceMode" encodingType="uint8">
      <validValue name="STOP_ON_FAILURE">0</validValue>
      <validValue name="ALLOW_FAILURE">1</validValue>
    </enum>
    <enum name="RejectReason" encodingType="uint16">
      <validValue name="NONE">0</validValue>
      <validValue name="UNKNOWN_ACCOUNT">1</validValue>
      <validValue name="ACCOUNT_DISABLED">2</validValue>
      <validValue name="UNKNOWN_SYMBOL">3</validValue>
      <validValue name="MARKET_CLOSED">4</validValue>
      <validValue name="POST_ONLY_MARKET">5</validValue>
      <validValue name="INVALID_SIDE">6</validValue>
      <validValue name="INVALID_ORDER_TYPE">7</validValue>
      <validValue name="INVALID_TIME_IN_FORCE">8</validValue>
      <validValue name="INVALID_SELF_TRADE_PREVENTION">9</validValue>
      <validValue name="INVALID_CLIENT_ORDER_ID">10</validValue>
      <validValue name="INVALID_PRICE">11</validValue>
      <validValue name="INVALID_QUANTITY">12</validValue>
      <validValue name="PRICE_TOO_LOW">13</validValue>
      <validValue name="PRICE_TOO_HIGH">14</validValue>
      <validValue name="PRICE_NOT_ON_TICK">15</validValue>
      <validValue name="QUANTITY_TOO_SMALL">16</validValue>
      <validValue name="QUANTITY_TOO_LARGE">17</validValue>
      <validValue name="QUANTITY_NOT_ON_LOT">18</validValue>
      <validValue name="NOTIONAL_TOO_SMALL">19</validValue>
      <validValue name="NOTIONAL_TOO_LARGE">20</validValue>
      <validValue name="PRICE_OUTSIDE_BAND">21</validValue>
      <validValue name="TOO_MANY_OPEN_ORDERS">22</validValue>
      <validValue name="DUPLICATE_CLIENT_ORDER_ID">23</validValue>
      <validValue name="WOULD_TAKE_LIQUIDITY">24</validValue>
      <validValue name="INSUFFICIENT_BALANCE">25</validValue>
      <validValue name="EXCHANGE_FULL">26</validValue>
      <validValue name="UNKNOWN_ORDER">27</validValue>
      <validValue name="ORDER_ID_MISMATCH">28</validValue>
      <validValue name="AMEND_NOT_A_REDUCTION">29</validValue>
      <validValue name="NOTHING_TO_CHANGE">30</validValue>
      <validValue name="REQUEST_TABLE_FULL">31</validValue>
      <validValue name="REQUEST_ID_REUSED">32</validValue>
      <validValue name="INVALID_DEFINITION">33</validValue>
      <validValue name="ALREADY_EXISTS">34</validValue>
      <validValue name="UNKNOWN_ASSET">35</validValue>
      <validValue name="INVALID_AMOUNT">36</validValue>
      <validValue name="TOO_MANY_SOURCES">37</validValue>
      <validValue name="MALFORMED_COMMAND">38</validValue>
      <validValue name="UNKNOWN_COMMAND">39</validValue>
      <validValue name="NO_OPEN_ORDERS">40</validValue>
      <validValue name="UNKNOWN_RULES">41</validValue>
      <validValue name="OLDER_RULES">42</validValue>
      <validValue name="REQUEST_ID_TOO_OLD">43</validValue>
      <validValue name="FUNDS_MISSING">44</validValue>
      <validValue name="SYMBOL_MOVES">45</validValue>
      <validValue name="NOT_IN_THIS_PHASE">46</validValue>
      <validValue name="INVALID_TRIGGER">47</validValue>
      <validValue name="TRIGGER_REACHED">48</validValue>
      <validValue name="INVALID_LIST">49</validValue>
      <validValue name="INVALID_LIST_PRICES">50</validValue>
      <validValue name="INVALID_DISPLAY_QUANTITY">51</validValue>
      <validValue name="TOO_MANY_PARTS">52</validValue>
      <validValue name="TOO_MANY_TRIGGER_ORDERS">53</validValue>
      <validValue name="TOO_MANY_ICEBERGS">54</validValue>
      <validValue name="TOO_MANY_ORDER_LISTS">55</validValue>
      <validValue name="POSITION_TOO_LARGE">56</validValue>
      <validValue name="INVALID_PEG">57</validValue>
      <validValue name="NOTHING_TO_PEG_TO">58</validValue>
      <validValue name="WRONG_HOLDING_SIDE">59</validValue>
      <validValue name="IN_LIQUIDATION">60</validValue>
      <validValue name="ONLY_REDUCING">61</validValue>
      <validValue name="NOTHING_TO_REDUCE">62</validValue>
      <validValue name="TOO_MANY_HOLDINGS">63</validValue>
      <validValue name="HOLDING_TOO_LARGE">64</validValue>
      <validValue name="MARGIN_INSUFFICIENT">65</validValue>
      <validValue name="MARGIN_FOR_LEVERAGE">66</validValue>
      <validValue name="INVALID_LEVERAGE">67</validValue>
      <validValue name="LOWER_ISOLATED_LEVERAGE">68</validValue>
      <validValue name="HAS_OPEN_ORDERS">69</validValue>
      <validValue name="HAS_HOLDING">70</validValue>
      <validValue name="NO_HOLDING">71</validValue>
      <validValue name="UNKNOWN_FEED">72</validValue>
      <validValue name="OLD_PRICE">73</validValue>
      <validValue name="NUMBER_PASSED">74</validValue>
      <validValue name="NUMBER_FORGOTTEN">75</validValue>
      <validValue name="UNKNOWN_NETWORK">76</validValue>
      <validValue name="INVALID_ADDRESS">77</validValue>
      <validValue name="UNKNOWN_ADDRESS">78</validValue>
      <validValue name="ADDRESS_TOO_NEW">79</validValue>
      <validValue name="TOO_MANY_ADDRESSES">80</validValue>
      <validValue name="NO_UNUSED_ADDRESS">81</validValue>
      <validValue name="PAYMENT_ID_REUSED">82</validValue>
      <validValue name="WITHDRAWALS_SUSPENDED">83</validValue>
      <validValue name="BELOW_MIN_WITHDRAWAL">84</validValue>
      <validValue name="DAILY_LIMIT_REACHED">85</validValue>
      <validValue name="UNKNOWN_WITHDRAWAL">86</validValue>
      <validValue name="WRONG_WITHDRAWAL_STATE">87</validValue>
      <validValue name="NEEDS_OTHER_APPROVER">88</validValue>
      <validValue name="SESSION_CONNECTED">89</validValue>
      <validValue name="TOO_MANY_SESSIONS">90</validValue>
      <validValue name="SESSION_NEEDS_RESET">91</validValue>
      <validValue name="SESSION_OUT_OF_STEP">92</validValue>
      <validValue name="CANCEL_RESTRICTED">93</validValue>
      <validValue name="NOT_RECONCILED">94</validValue>
      <validValue name="STALE_REPAIR">95</validValue>
      <validValue name="ADDRESS_TAKEN">96</validValue>
      <validValue name="MEMO_REQUIRED">97</validValue>
      <validValue name="WITHDRAWAL_STEP">98</validValue>
      <validValue name="UNKNOWN_DEPOSIT">99</validValue>
      <validValue name="HAS_SHORTFALL">100</validValue>
    </enum>
    <enum name="HoldingSide" encodingType="uint8" description="Position side. BOTH: one-way mode, with one position per contract. LONG and SHORT: hedge mode, with one position on each side">
      <validValue name="BOTH">0</validValue>
      <validValue name="LONG">1</validValue>
      <validValue name="SHORT">2</validValue>
    </enum>
    <enum name="HoldingChange" encodingType="uint8" description="Why a position or the futures wallet changed. ChangeHolding accepts LEVERAGE and the values after it">
      <validValue name="NONE">0</validValue>
      <validValue name="TRADE">1</validValue>
      <validValue name="FUNDING">2</validValue>
      <validValue name="REST">3</validValue>
      <validValue name="TAKEOVER">4</validValue>
      <validValue name="DELEVERAGING">5</validValue>
      <validValue name="DELISTING">6</validValue>
      <validValue name="LIQUIDATION_FEE">7</validValue>
      <validValue name="LEVERAGE">8</validValue>
      <validValue name="MARGIN_TYPE">9</validValue>
      <validValue name="POSITION_MODE">10</validValue>
      <validValue name="MARGIN">11</validValue>
      <validValue name="WALLET">12</validValue>
      <validValue name="FUND">13</validValue>
    </enum>
    <enum name="ContingencyType" encodingType="uint8" description="OTO: the list's other orders become active when the first order is filled">
      <validValue name="NONE">0</validValue>
      <validValue name="OCO">1</validValue>
      <validValue name="OTO">2</validValue>
    </enum>
    <enum name="OrderListStatus" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="EXEC_STARTED">1</validValue>
      <validValue name="ALL_DONE">2</validValue>
    </enum>
    <enum name="AuctionState" encodingType="uint8" description="COLLECTING: the report has the indicative result">
      <validValue name="NONE">0</validValue>
      <validValue name="STARTED">1</validValue>
      <validValue name="COLLECTING">2</validValue>
      <validValue name="EXTENDED">3</validValue>
      <validValue name="DONE">4</validValue>
    </enum>
    <enum name="TransferState" encodingType="uint8" description="The state of a transfer between clusters, according to the responding cluster">
      <validValue name="NONE">0</validValue>
      <validValue name="SENT">1</validValue>
      <validValue name="CREDITED">2</validValue>
      <validValue name="REFUSED">3</validValue>
      <validValue name="FINISHED">4</validValue>
      <validValue name="RETURNED">5</validValue>
      <validValue name="NOT_OPEN">6</validValue>
      <validValue name="NOT_NEXT">7</validValue>
      <validValue name="SETTLED">8</validValue>
      <validValue name="CONFLICT">9</validValue>
    </enum>
    <enum name="PaymentKind" encodingType="uint8" description="Only history has the last two kinds">
      <validValue name="NONE">0</validValue>
      <validValue name="DEPOSIT">1</validValue>
      <validValue name="WITHDRAWAL">2</validValue>
      <validValue name="INTERNAL">3</validValue>
      <validValue name="TO_FUTURES">4</validValue>
      <validValue name="FROM_FUTURES">5</validValue>
    </enum>
    <enum name="PaymentState" encodingType="uint8" description="CONFIRMED and the states after it are final. A deposit is HELD, CONFIRMED or REVERSED, and only a deposit can be REVERSED, even once it is CONFIRMED">
      <validValue name="NONE">0</validValue>
      <validValue name="HELD">1</validValue>
      <validValue name="APPROVED">2</validValue>
      <validValue name="CLAIMED">3</validValue>
      <validValue name="CONFIRMED">4</validValue>
      <validValue name="CANCELED">5</validValue>
      <validValue name="REJECTED">6</validValue>
      <validValue name="RELEASED">7</validValue>
      <validValue name="REVERSED">8</validValue>
    </enum>
    <enum name="LedgerBook" encodingType="uint8" description="The first three have a balance for each account; the others are house books">
      <validValue name="NONE">0</validValue>
      <validValue name="SPOT">1</validValue>
      <validValue name="FUTURES">2</validValue>
      <validValue name="INSURANCE">3</validValue>
      <validValue name="CUSTODY">4</validValue>
      <validValue name="WITHDRAWALS">5</validValue>
      <validValue name="SPOT_FEES">6</validValue>
      <validValue name="FUTURES_FEES">7</validValue>
      <validValue name="CLEARING">8</validValue>
      <validValue name="SETTLEMENT">9</validValue>
      <validValue name="IN_TRANSIT">10</validValue>
      <validValue name="CLUSTERS">11</validValue>
    </enum>
    <enum name="LedgerReason" encodingType="uint8" description="Why a balance has changed">
      <validValue name="NONE">0</validValue>
      <validValue name="OPENING">1</validValue>
      <validValue name="TRADE">2</validValue>
      <validValue name="FEE">3</validValue>
      <validValue name="ROUNDING">4</validValue>
      <validValue name="REALIZED_PNL">5</validValue>
      <validValue name="FUNDING">6</validValue>
      <validValue name="LIQUIDATION_FEE">7</validValue>
      <validValue name="DEPOSIT">8</validValue>
      <validValue name="WITHDRAWAL">9</validValue>
      <validValue name="WITHDRAWAL_FEE">10</validValue>
      <validValue name="WITHDRAWAL_REFUND">11</validValue>
      <validValue name="ADJUSTMENT">12</validValue>
      <validValue name="WALLET_TRANSFER">13</validValue>
      <validValue name="SUB_ACCOUNT_TRANSFER">14</validValue>
      <validValue name="CLUSTER_TRANSFER">15</validValue>
      <validValue name="MIGRATION">16</validValue>
      <validValue name="PREVENTED_MATCH">17</validValue>
      <validValue name="FUND_PAYMENT">18</validValue>
      <validValue name="FUND_RESULT">19</validValue>
      <validValue name="COLLECTION">20</validValue>
      <validValue name="RECONCILIATION">21</validValue>
      <validValue name="DEPOSIT_REVERSAL">22</validValue>
    </enum>
    <enum name="SymbolRole" encodingType="uint8" description="A cluster's role for a symbol, according to its own log">
      <validValue name="NONE">0</validValue>
      <validValue name="OPEN">1</validValue>
      <validValue name="FROZEN">2</validValue>
      <validValue name="COMING">3</validValue>
      <validValue name="AWAY">4</validValue>
      <validValue name="LEAVING">5</validValue>
    </enum>
    <enum name="MoveStep" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="EXPORT_SYMBOL">1</validValue>
      <validValue name="OPEN_IMPORTED">2</validValue>
      <validValue name="IMPORT_BACK">3</validValue>
      <validValue name="EXPORT_BACK">4</validValue>
      <validValue name="EXPORT_DONE">5</validValue>
      <validValue name="EXPORT_AHEAD">6</validValue>
    </enum>
    <enum name="SessionError" encodingType="uint16" description="Rejects from the gateway itself: the message did not reach the log">
      <validValue name="NONE">0</validValue>
      <validValue name="MALFORMED">1</validValue>
      <validValue name="MESSAGE_TOO_LARGE">2</validValue>
      <validValue name="UNKNOWN_TEMPLATE">3</validValue>
      <validValue name="NOT_LOGGED_ON">4</validValue>
      <validValue name="ALREADY_LOGGED_ON">5</validValue>
      <validValue name="BAD_CREDENTIALS">6</validValue>
      <validValue name="TIMESTAMP_OUTSIDE_WINDOW">7</validValue>
      <validValue name="PERMISSION_DENIED">8</validValue>
      <validValue name="TOO_MANY_REQUESTS">9</validValue>
      <validValue name="TOO_MANY_CONNECTIONS">10</validValue>
      <validValue name="HEARTBEAT_TIMEOUT">11</validValue>
      <validValue name="LOGON_TIMEOUT">12</validValue>
      <validValue name="SLOW_CONSUMER">13</validValue>
      <validValue name="BACK_PRESSURED">14</validValue>
      <validValue name="STORAGE_FAILED">15</validValue>
      <validValue name="NOT_LEADER">16</validValue>
      <validValue name="SHUTTING_DOWN">17</validValue>
      <validValue name="UNKNOWN_SYMBOL">18</validValue>
      <validValue name="TOO_MANY_SUBSCRIPTIONS">19</validValue>
      <validValue name="REQUEST_ID_REQUIRED">20</validValue>
      <validValue name="OUTCOME_UNKNOWN">21</validValue>
    </enum>
    <enum name="MarketDataKind" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="TRADES">1</validValue>
      <validValue name="DEPTH">2</validValue>
      <validValue name="ORDERS">3</validValue>
      <validValue name="STATUS">4</validValue>
      <validValue name="MARK_PRICE">5</validValue>
    </enum>

    <type name="Challenge32" primitiveType="uint8" length="32"/>
    <type name="Mac32" primitiveType="uint8" length="32"/>
    <type name="Part160" primitiveType="uint8" length="160"/>
    <type name="Piece288" primitiveType="uint8" length="288"/>
    <type name="Tiers192" primitiveType="uint8" length="192"/>
    <type name="Feeds72" primitiveType="uint8" length="72"/>
    <type name="Name16" primitiveType="char" length="16" characterEncoding="ASCII"/>

    <composite name="SymbolFilters" description="88 bytes. 0 disables a filter">
      <type name="minPrice" primitiveType="int64"/>
      <type name="maxPrice" primitiveType="int64"/>
      <type name="tickMultiple" primitiveType="int64"/>
      <type name="minQuantity" primitiveType="int64"/>
      <type name="maxQuantity" primitiveType="int64"/>
      <type name="lotMultiple" primitiveType="int64"/>
      <type name="minNotional" primitiveType="int64"/>
      <type name="maxNotional" primitiveType="int64"/>
      <type name="bidMultiplierUpPpm" primitiveType="uint32"/>
      <type name="bidMultiplierDownPpm" primitiveType="uint32"/>
      <type name="askMultiplierUpPpm" primitiveType="uint32"/>
      <type name="askMultiplierDownPpm" primitiveType="uint32"/>
      <type name="maxOpenOrders" primitiveType="uint32"/>
      <type name="priceRangePpm" primitiveType="uint32"/>
    </composite>
    <enum name="SessionStepKind" encodingType="uint8" description="What a SessionStep does">
      <validValue name="NONE">0</validValue>
      <validValue name="OPEN" description="Connects the session that the payload names. Number 1 resets it. With its current connection, resets it in place">1</validValue>
      <validValue name="EXECUTE" description="Runs the payload: a NewOrder, CancelOrder, CancelOrderList, CancelAll, ReplaceOrder, or a Query for orders">2</validValue>
      <validValue name="SEND" description="Gives the note the next outgoing number">3</validValue>
      <validValue name="SKIP" description="Only counts an incoming message">4</validValue>
      <validValue name="BARRIER" description="Returns the note in a STATE event, after the events of all earlier steps">5</validValue>
      <validValue name="CLOSE" description="Ends the connection. A note, if there is one, is sent first">6</validValue>
      <validValue name="CLOSE_ALL" description="Ends the connections of all accounts. Requires account 0">7</validValue>
      <validValue name="LINK" description="Since rules 9. The payload lists sub-accounts of the sender, as uint64. Needs no connection">8</validValue>
    </enum>
    <enum name="SessionEventKind" encodingType="uint8" description="What a SessionEvent reports">
      <validValue name="NONE">0</validValue>
      <validValue name="OPENED" description="Numbered. The session has a new connection, and after a reset a new stream">1</validValue>
      <validValue name="NUMBER_TOO_LOW" description="Numbered. The number of an OPEN was below nextIn; only a reset opens the session again">2</validValue>
      <validValue name="NOTE" description="Numbered. The note of a SEND or CLOSE">3</validValue>
      <validValue name="REJECTED" description="Numbered. The command was rejected. The detail is the OrderSummary of the open order that it named, if any">4</validValue>
      <validValue name="CANCELED_ALL" description="Numbered. A CancelAll has cancelled count orders">5</validValue>
      <validValue name="STATUS" description="Numbered. The OrderSummary of one of count orders. If no order matches, one STATUS has count 0 and order id 0">6</validValue>
      <validValue name="POSITION_CHANGED" description="Numbered. The detail is a ForcedFill">7</validValue>
      <validValue name="STATE" description="The response to a BARRIER. An image has one for each session">8</validValue>
      <validValue name="CLOSED" description="The connection has ended">9</validValue>
      <validValue name="REFUSED" description="The step changed nothing. The stream and all numbers are 0">10</validValue>
      <validValue name="FORGOTTEN" description="The stream has ended, by a reset, by expiry, or to make room">11</validValue>
      <validValue name="COPY" description="Since rules 9. Numbered. A sub-account's ExecutionReport in a firm's drop copy (src/protocol/report_copy.h)">12</validValue>
    </enum>
    <enum name="TimelineStepKind" encodingType="uint8" description="What a TimelineStep does: see Timelines in docs/reference/matching.md">
      <validValue name="NONE">0</validValue>
      <validValue name="BEGIN">1</validValue>
      <validValue name="RUN">2</validValue>
      <validValue name="ACTION">3</validValue>
      <validValue name="HOLD">4</validValue>
      <validValue name="PROCEED">5</validValue>
      <validValue name="RESUME">6</validValue>
      <validValue name="END">7</validValue>
      <validValue name="AGREE">8</validValue>
      <validValue name="CORRECT">9</validValue>
      <validValue name="COLLECT">10</validValue>
      <validValue name="PAYOUT">11</validValue>
      <validValue name="OWN">12</validValue>
      <validValue name="DISOWN">13</validValue>
    </enum>
    <enum name="OpeningFact" encodingType="uint8" description="What an OpeningReport says. The ROOM values give what is still free as their amount">
      <validValue name="NONE">0</validValue>
      <validValue name="APPROVED">1</validValue>
      <validValue name="CREDITED">2</validValue>
      <validValue name="CREDITED_BEFORE">3</validValue>
      <validValue name="DEPOSIT_ROOM">4</validValue>
      <validValue name="ACCOUNT_ROOM">5</validValue>
      <validValue name="RECEIPT_ROOM">6</validValue>
      <validValue name="ADDRESS_ROOM">7</validValue>
      <validValue name="ASSET_ROOM">8</validValue>
      <validValue name="SYMBOL_ROOM">9</validValue>
      <validValue name="CUTOFF" description="The amount is the account's deposit cutoff">10</validValue>
    </enum>
    <enum name="TimelineRowKind" encodingType="uint8" description="What a TimelineRow describes: see TimelineFact in src/protocol/timeline/timeline.h">
      <validValue name="NONE">0</validValue>
      <validValue name="PAIR">1</validValue>
      <validValue name="ASSET">2</validValue>
      <validValue name="SYMBOL">3</validValue>
      <validValue name="OPEN">4</validValue>
      <validValue name="REFUSED">5</validValue>
      <validValue name="CROSSING">6</validValue>
      <validValue name="HORIZON">7</validValue>
      <validValue name="SHORTFALL">8</validValue>
      <validValue name="PAYOUT">9</validValue>
      <validValue name="WITHDRAWAL">10</validValue>
      <validValue name="RECEIPT">11</validValue>
    </enum>
  </types>

  <!-- ============================== commands ============================== -->
  <sbe:message name="NewOrder" id="1" description="Places an order. MARKET requires exactly one of quantity and quoteQuantity; the other types require quantity and price">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="price" id="2" type="int64"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="quoteQuantity" id="4" type="int64"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="side" id="6" type="Side"/>
    <field name="orderType" id="7" type="OrderType"/>
    <field name="timeInForce" id="8" type="TimeInForce"/>
    <field name="selfTradePrevention" id="9" type="SelfTradePrevention"/>
    <data name="clientOrderId" id="10" type="varString"/>
    <data name="terms" id="11" type="varString" description="A record (docs/reference/protocol-messages.md) for an order that is conditional, in a list, an iceberg or pegged; empty for other orders. Commands and the engine may omit an empty record with its length byte, but the gateway sends that byte"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="2" description="Cancels the order identified by orderId, origClientOrderId or both. If both are set, they must match">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32" description="Since rules 8, 1 cancels only an order whose status is NEW, and 2 only one that is PARTIALLY_FILLED"/>
    <data name="origClientOrderId" id="5" type="varString"/>
    <data name="clientOrderId" id="6" type="varString"/>
  </sbe:message>
  <sbe:message name="CancelAll" id="3" description="Cancels all of the account's open orders on the symbol, or on every symbol if symbol is 0. side selects only buy or only sell orders; NONE selects both">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="reason" id="3" type="EndReason"/>
    <field name="side" id="4" type="Side"/>
    <field name="reserved16" id="5" type="uint16" description="For a perpetual contract, 1 cancels only regular orders and 2 only conditional orders"/>
  </sbe:message>
  <sbe:message name="CancelAllAfter" id="9" description="Cancels all of the account's open orders after countdownMs, unless another CancelAllAfter arrives first. 0 stops the countdown">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="countdownMs" id="2" type="uint32"/>
    <field name="symbol" id="3" type="uint32" description="A contract with its own countdown, since rules 8; 0: all symbols"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="4" description="Reduces an order's total quantity. The order keeps its id and its queue position">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="newQuantity" id="3" type="int64"/>
    <field name="symbol" id="4" type="uint32"/>
    <field name="reserved" id="5" type="uint32"/>
    <data name="origClientOrderId" id="6" type="varString"/>
    <data name="clientOrderId" id="7" type="varString"/>
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="5" description="Changes an order's price, its total quantity, or both; 0 leaves a value unchanged. The order keeps its id, loses its queue position, and may trade immediately">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="newPrice" id="3" type="int64"/>
    <field name="newQuantity" id="4" type="int64"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="peg" id="8" type="uint8" description="Contracts, since rules 8: with newPrice 0, the book level that gives the new price"/>
    <field name="side" id="9" type="Side" description="Contracts, since rules 8: the side that the order must have; NONE: any"/>
    <field name="reduceOnly" id="10" type="uint8" description="Contracts, since rules 8: if not 0, the order must be a reducing one"/>
    <field name="reserved" id="6" type="uint8"/>
    <data name="origClientOrderId" id="7" type="varString"/>
    <data name="clientOrderId" id="11" type="varString" description="Since rules 8: the order's new client order id. With it, an order that only shrinks keeps its queue position. Other replacements leave the field empty, or omit it"/>
  </sbe:message>
  <sbe:message name="CancelReplace" id="6" description="Cancels one order and places another, in a single command">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="cancelOrderId" id="2" type="uint64"/>
    <field name="price" id="3" type="int64"/>
    <field name="quantity" id="4" type="int64"/>
    <field name="quoteQuantity" id="5" type="int64"/>
    <field name="symbol" id="6" type="uint32"/>
    <field name="side" id="7" type="Side"/>
    <field name="orderType" id="8" type="OrderType"/>
    <field name="timeInForce" id="9" type="TimeInForce"/>
    <field name="selfTradePrevention" id="10" type="SelfTradePrevention"/>
    <field name="mode" id="11" type="CancelReplaceMode"/>
    <field name="reserved8" id="12" type="uint8" description="Restricts the cancel, as CancelOrder's reserved does"/>
    <field name="reserved16" id="13" type="uint16"/>
    <field name="reserved32" id="14" type="uint32"/>
    <data name="cancelClientOrderId" id="15" type="varString"/>
    <data name="clientOrderId" id="16" type="varString"/>
    <data name="terms" id="17" type="varString" description="As in NewOrder"/>
  </sbe:message>
  <sbe:message name="PlaceOrderList" id="7" description="Places an order list. The legs first (the stop) and second have the same side and quantity, and each expires when the other trades or triggers. If there is a working order, the legs are pending until it is filled">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="working" id="2" type="ListedOrder"/>
    <field name="first" id="3" type="ListedOrder"/>
    <field name="second" id="4" type="ListedOrder"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="workingPeg" id="6" type="uint8" description="The peg, as in NewOrder's terms field"/>
    <field name="firstPeg" id="11" type="uint8"/>
    <field name="secondPeg" id="12" type="uint8"/>
    <field name="reserved8" id="13" type="uint8"/>
    <data name="listClientOrderId" id="7" type="varString"/>
    <data name="workingClientOrderId" id="8" type="varString"/>
    <data name="firstClientOrderId" id="9" type="varString"/>
    <data name="secondClientOrderId" id="10" type="varString"/>
    <data name="labels" id="14" type="varString" description="Since rules 8: strategyId and strategyType of working, first and second, as six int64. Lists without labels leave this field empty, or omit it"/>
  </sbe:message>
  <sbe:message name="CancelOrderList" id="8" description="Cancels all orders in the list identified by orderListId, origListClientOrderId or both. If both are set, they must match">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderListId" id="2" type="uint64"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32"/>
    <data name="origListClientOrderId" id="5" type="varString"/>
    <data name="clientOrderId" id="6" type="varString"/>
  </sbe:message>

  <sbe:message name="CreateAsset" id="10">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="asset" id="2" type="uint32"/>
    <field name="scale" id="3" type="uint8"/>
    <field name="reserved8" id="4" type="uint8"/>
    <field name="reserved16" id="5" type="uint16"/>
    <field name="name" id="6" type="Name16"/>
  </sbe:message>
  <sbe:message name="CreateSymbol" id="11">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="baseAsset" id="3" type="uint32"/>
    <field name="quoteAsset" id="4" type="uint32"/>
    <field name="makerFeePpm" id="5" type="int32"/>
    <field name="takerFeePpm" id="6" type="int32"/>
    <field name="priceScale" id="7" type="uint8"/>
    <field name="quantityScale" id="8" type="uint8"/>
    <field name="status" id="9" type="TradingStatus"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="filters" id="11" type="SymbolFilters"/>
    <field name="name" id="12" type="Name16"/>
    <data name="limits" id="13" type="varString" description="Per-account limits: maxPosition in lots (int64), then maxTriggerOrders, maxIcebergs and maxOrderLists (uint32 each), and four zero bytes. Empty for no limits"/>
  </sbe:message>
  <sbe:message name="SetSymbolStatus" id="12">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="status" id="3" type="TradingStatus"/>
    <field name="reserved8" id="4" type="uint8"/>
    <field name="reserved16" id="5" type="uint16"/>
  </sbe:message>
  <sbe:message name="SetSymbolRules" id="13" description="Replaces all filters and fees">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="makerFeePpm" id="3" type="int32"/>
    <field name="takerFeePpm" id="4" type="int32"/>
    <field name="reserved" id="5" type="uint32"/>
    <field name="filters" id="6" type="SymbolFilters"/>
    <data name="limits" id="7" type="varString" description="As in CreateSymbol"/>
  </sbe:message>
  <sbe:message name="RenameAsset" id="94" description="Gives an asset a new name. The asset keeps its former names, so no other asset can take them">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="asset" id="2" type="uint32"/>
    <field name="reserved" id="3" type="uint32"/>
    <field name="name" id="4" type="Name16"/>
  </sbe:message>
  <sbe:message name="DelistSymbol" id="95" description="Closes a spot symbol and cancels all its orders, at once or at an announced time">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="delistNs" id="2" type="int64" description="Rounded up to a whole second. 0 or a past time: at once"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="relists" id="4" type="uint8" description="1: revoke the symbol's delisting instead, and leave its status as it is"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
  </sbe:message>
  <sbe:message name="CreateAccount" id="14">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="newAccount" id="2" type="uint64"/>
  </sbe:message>
  <sbe:message name="SetAccountStatus" id="15" description="A DISABLED account cannot place orders, but can still cancel them">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="status" id="3" type="AccountStatus"/>
    <field name="reserved8" id="4" type="uint8"/>
    <field name="reserved16" id="5" type="uint16"/>
    <field name="reserved32" id="6" type="uint32"/>
  </sbe:message>
  <sbe:message name="Deposit" id="16" description="Credits an account. A deposit is identified by (source, number), and a source's numbers must increase. A number that is not above the last one is never applied">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="source" id="4" type="uint64"/>
    <field name="number" id="5" type="uint64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="reserved" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="Withdraw" id="17" description="Debits an account, and is numbered like a Deposit. If the free balance is too low, the command is rejected and its number is not consumed">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="source" id="4" type="uint64"/>
    <field name="number" id="5" type="uint64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="reserved" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="SetFeeTier" id="18" description="Sets the fees for accounts that have traded this volume in the previous 30 days. Changing the asset removes all other tiers and resets all volumes">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="volume" id="2" type="int64" description="In whole units of the asset. 0 removes the tier"/>
    <field name="makerFeePpm" id="3" type="int32"/>
    <field name="takerFeePpm" id="4" type="int32"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="tier" id="6" type="uint8" description="1 to 9. An account gets the highest tier that it reaches"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>
  <sbe:message name="SetAccountTerms" id="19" description="Changes one setting in an account's profile">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="makerFeePpm" id="3" type="int32"/>
    <field name="takerFeePpm" id="4" type="int32"/>
    <field name="tradeGroup" id="5" type="uint32" description="Self-trade prevention treats accounts in the same group as one account. 0: no group"/>
    <field name="term" id="6" type="AccountTerm"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>
  <sbe:message name="CopyTerm" id="99" description="Since rules 9. Takes over another cluster's fee tier, or a part of an account's profile, unless this cluster has a newer one">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="subject" id="2" type="uint64" description="An account, or the number of a tier"/>
    <field name="changedNs" id="3" type="int64" description="When an operator set the term. 1: before rules 9"/>
    <field name="amount" id="4" type="int64" description="A volume or a trade group; for fees, 1 if the account has them"/>
    <field name="makerFeePpm" id="5" type="int32"/>
    <field name="takerFeePpm" id="6" type="int32"/>
    <field name="asset" id="7" type="uint32" description="Of a volume"/>
    <field name="kind" id="8" type="TermKind"/>
    <field name="reserved8" id="9" type="uint8"/>
    <field name="reserved16" id="10" type="uint16"/>
  </sbe:message>
  <sbe:message name="TermRow" id="78" description="The term in force after a CopyTerm, and a row of a TERMS query">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="subject" id="3" type="uint64" description="An account, or the number of a tier"/>
    <field name="changedNs" id="4" type="int64" description="When an operator set the term. 1: before rules 9"/>
    <field name="amount" id="5" type="int64" description="A volume, a trade group or an AccountStatus; for fees, 1 if the account has them; for the revision, the mark of the last queued action"/>
    <field name="makerFeePpm" id="6" type="int32"/>
    <field name="takerFeePpm" id="7" type="int32"/>
    <field name="asset" id="8" type="uint32" description="Of a volume"/>
    <field name="kind" id="9" type="TermKind"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
  </sbe:message>
  <sbe:message name="Tick" id="20" description="Advances the engine's clock. The sequencer logs it when next_deadline_ns is due">
    <field name="header" id="1" type="CommandHeader"/>
  </sbe:message>
  <sbe:message name="SetPoolSizes" id="21" description="Sets the engine's capacities, from the next entry on. 0 leaves a size unchanged. The exchange logs this command itself when its settings differ from the sizes in force">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="accounts" id="2" type="uint32"/>
    <field name="assets" id="3" type="uint32"/>
    <field name="symbols" id="4" type="uint32"/>
    <field name="orders" id="5" type="uint32"/>
    <field name="accountSymbols" id="6" type="uint32"/>
    <field name="requests" id="7" type="uint32"/>
    <field name="sources" id="8" type="uint32"/>
    <field name="reserved" id="9" type="uint32"/>
  </sbe:message>
  <sbe:message name="ActivateRules" id="22" description="Activates these rules from the next entry on (src/protocol/rules.h). Only the exchange itself logs this command">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="rules" id="2" type="uint32"/>
    <field name="knownByAll" id="3" type="uint32" description="The newest rules that every member supports. The leader fills it in"/>
  </sbe:message>

  <!-- ============================== entry framing ============================== -->
  <sbe:message name="EntryHeader" id="30" description="Starts each log entry. The commands follow, each preceded by a uint32 length (including its message header) and padded with zeros so that the next length is 4-byte aligned">
    <field name="bootId" id="1" type="uint64"/>
    <field name="batchSequence" id="2" type="uint64"/>
    <field name="commandCount" id="3" type="uint32"/>
    <field name="originNode" id="4" type="uint16"/>
    <field name="reserved" id="5" type="uint16" description="The low bits of the node's ingress epoch. Older releases write 0"/>
  </sbe:message>
  <sbe:message name="BatchEnd" id="31" description="Event ring only: all events of one entry have been written">
    <field name="position" id="1" type="int64"/>
    <field name="timestampNs" id="2" type="int64"/>
    <field name="matchedNs" id="3" type="int64"/>
    <field name="bootId" id="4" type="uint64"/>
    <field name="batchSequence" id="5" type="uint64"/>
    <field name="commandCount" id="6" type="uint32"/>
    <field name="originNode" id="7" type="uint16"/>
    <field name="replaying" id="8" type="uint8"/>
    <field name="reserved" id="9" type="uint8"/>
  </sbe:message>

  <sbe:message name="LeadershipTerm" id="32" description="Event ring only: a leadership term starts at this log position, or this node's ingress was closed. Any command that this node accepted in an ingress epoch up to endedTenure, and that has not been applied yet, will never be applied">
    <field name="position" id="1" type="int64"/>
    <field name="term" id="2" type="int64"/>
    <field name="endedTenure" id="3" type="uint64"/>
    <field name="leader" id="4" type="int32"/>
    <field name="reserved" id="5" type="uint32"/>
  </sbe:message>

  <!-- ============================== events ============================== -->
  <sbe:message name="ExecutionReport" id="40" description="Private. An update to one order, with the account's resulting balances in the symbol's two assets">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="orderId" id="3" type="uint64"/>
    <field name="executionId" id="4" type="uint64"/>
    <field name="tradeId" id="5" type="uint64"/>
    <field name="counterOrderId" id="6" type="uint64"/>
    <field name="price" id="7" type="int64"/>
    <field name="quantity" id="8" type="int64"/>
    <field name="quoteQuantity" id="9" type="int64"/>
    <field name="leavesQuantity" id="10" type="int64"/>
    <field name="cumulativeQuantity" id="11" type="int64"/>
    <field name="cumulativeQuote" id="12" type="int64"/>
    <field name="preventedQuantity" id="13" type="int64"/>
    <field name="lastPrice" id="14" type="int64"/>
    <field name="lastQuantity" id="15" type="int64"/>
    <field name="lastQuote" id="16" type="int64"/>
    <field name="fee" id="17" type="int64"/>
    <field name="baseFree" id="18" type="int64"/>
    <field name="baseLocked" id="19" type="int64"/>
    <field name="quoteFree" id="20" type="int64"/>
    <field name="quoteLocked" id="21" type="int64"/>
    <field name="createdNs" id="22" type="int64"/>
    <field name="feeAsset" id="23" type="uint32"/>
    <field name="execType" id="24" type="ExecType"/>
    <field name="orderStatus" id="25" type="OrderStatus"/>
    <field name="side" id="26" type="Side"/>
    <field name="orderType" id="27" type="OrderType"/>
    <field name="timeInForce" id="28" type="TimeInForce"/>
    <field name="selfTradePrevention" id="29" type="SelfTradePrevention"/>
    <field name="liquidity" id="30" type="Liquidity"/>
    <field name="endReason" id="31" type="EndReason"/>
    <field name="tradeGroup" id="32" type="uint32" description="Set for a prevented match between two accounts; otherwise 0"/>
    <data name="clientOrderId" id="33" type="varString"/>
    <data name="requestClientOrderId" id="34" type="varString"/>
    <data name="terms" id="35" type="varString" description="As in NewOrder"/>
  </sbe:message>
  <sbe:message name="Reject" id="41" description="Private, unsequenced, sent only to the requesting session. The command, or this half of a CancelReplace, changed nothing">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="orderId" id="3" type="uint64"/>
    <field name="commandTemplateId" id="4" type="uint16"/>
    <field name="reason" id="5" type="RejectReason"/>
    <field name="reserved" id="6" type="uint32"/>
    <data name="clientOrderId" id="7" type="varString"/>
  </sbe:message>
  <sbe:message name="Trade" id="42" description="Public. A trade between a taker order and a maker order">
    <field name="header" id="1" type="EventHeader"/>
    <field name="tradeId" id="2" type="uint64"/>
    <field name="aggregateTradeId" id="3" type="uint64"/>
    <field name="takerOrderId" id="4" type="uint64"/>
    <field name="makerOrderId" id="5" type="uint64"/>
    <field name="price" id="6" type="int64"/>
    <field name="quantity" id="7" type="int64"/>
    <field name="makerLeavesQuantity" id="8" type="int64"/>
    <field name="takerSide" id="9" type="Side"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
    <field name="reserved32" id="12" type="uint32"/>
  </sbe:message>
  <sbe:message name="BookUpdate" id="43" description="Public. One change to the order-by-order book, other than a trade. quantity and price are the order's open quantity and price after the change">
    <field name="header" id="1" type="EventHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="price" id="3" type="int64"/>
    <field name="quantity" id="4" type="int64"/>
    <field name="oldPrice" id="5" type="int64"/>
    <field name="oldQuantity" id="6" type="int64"/>
    <field name="side" id="7" type="Side"/>
    <field name="action" id="8" type="BookAction"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="reserved32" id="10" type="uint32"/>
  </sbe:message>
  <sbe:message name="BalanceUpdate" id="44" description="Private. The response to Deposit and Withdraw. change is 0 if the command had already been applied">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="source" id="3" type="uint64"/>
    <field name="number" id="4" type="uint64"/>
    <field name="change" id="5" type="int64"/>
    <field name="free" id="6" type="int64"/>
    <field name="locked" id="7" type="int64"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="alreadyApplied" id="9" type="uint8"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
  </sbe:message>
  <sbe:message name="CancelAllReport" id="45" description="Private, unsequenced, sent to the requesting session. The last event of a CancelAll">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="cancelledCount" id="3" type="uint64"/>
  </sbe:message>
  <sbe:message name="RequestReplayed" id="46" description="Private, unsequenced, sent to the requesting session. The original result of a request whose id was already executed">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="firstPosition" id="3" type="int64"/>
    <field name="orderId" id="4" type="uint64"/>
    <field name="cumulativeQuantity" id="5" type="int64"/>
    <field name="cumulativeQuote" id="6" type="int64"/>
    <field name="firstCommandIndex" id="7" type="uint16"/>
    <field name="commandTemplateId" id="8" type="uint16"/>
    <field name="reason" id="9" type="RejectReason"/>
    <field name="orderStatus" id="10" type="OrderStatus"/>
    <field name="cancelReason" id="11" type="uint8" description="For a CancelReplace, the RejectReason for which the old order was not cancelled. 0: the order was cancelled, or no cancel was attempted"/>
  </sbe:message>
  <sbe:message name="AssetDefinition" id="47" description="Public. The response to CreateAsset and RenameAsset; also sent as reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="asset" id="3" type="uint32"/>
    <field name="scale" id="4" type="uint8"/>
    <field name="reserved8" id="5" type="uint8" description="Since rules 9, 1 marks a former name. Reference data has these directly before the asset's current definition"/>
    <field name="reserved16" id="6" type="uint16"/>
    <field name="name" id="7" type="Name16"/>
  </sbe:message>
  <sbe:message name="SymbolDefinition" id="48" description="Public. The response to CreateSymbol, SetSymbolStatus, SetSymbolRules and DelistSymbol; also sent as reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="baseAsset" id="4" type="uint32"/>
    <field name="quoteAsset" id="5" type="uint32"/>
    <field name="makerFeePpm" id="6" type="int32"/>
    <field name="takerFeePpm" id="7" type="int32"/>
    <field name="priceScale" id="8" type="uint8"/>
    <field name="quantityScale" id="9" type="uint8"/>
    <field name="status" id="10" type="TradingStatus"/>
    <field name="reserved8" id="11" type="uint8"/>
    <field name="filters" id="12" type="SymbolFilters"/>
    <field name="name" id="13" type="Name16"/>
    <data name="limits" id="14" type="varString" description="As in CreateSymbol. Since rules 9, the time of the symbol's delisting (int64) follows the limits, if it has one"/>
  </sbe:message>
  <sbe:message name="AccountDefinition" id="49" description="Private, unsequenced. The response to CreateAccount and SetAccountStatus">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="targetAccount" id="3" type="uint64"/>
    <field name="status" id="4" type="AccountStatus"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <field name="reserved32" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="RulesActivated" id="50" description="The response to ActivateRules">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="rules" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32"/>
  </sbe:message>

  <sbe:message name="AuctionReport" id="55" description="Public. Sent for a symbol in status AUCTION: at the start, every second, and at the end, just before the trades. It takes no sequence number">
    <field name="header" id="1" type="EventHeader"/>
    <field name="price" id="2" type="int64" description="The auction price, or 0 if nothing would trade"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="surplus" id="4" type="int64" description="Unmatched buy quantity minus unmatched sell quantity at that price"/>
    <field name="earliestEndNs" id="5" type="int64"/>
    <field name="state" id="6" type="AuctionState"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
  </sbe:message>

  <sbe:message name="FeeTier" id="56" description="Public. The response to SetFeeTier; also sent as reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="volume" id="3" type="int64"/>
    <field name="makerFeePpm" id="4" type="int32"/>
    <field name="takerFeePpm" id="5" type="int32"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="tier" id="7" type="uint8"/>
    <field name="reserved8" id="8" type="uint8"/>
    <field name="reserved16" id="9" type="uint16"/>
  </sbe:message>
  <sbe:message name="AccountTerms" id="57" description="Private, unsequenced. The account's profile: the response to SetAccountTerms, and part of the response to a BALANCES query">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="targetAccount" id="3" type="uint64"/>
    <field name="volume" id="4" type="int64" description="The account's volume in the previous 30 days, in whole units"/>
    <field name="makerFeePpm" id="5" type="int32" description="The tier's fee, or the account's custom fee"/>
    <field name="takerFeePpm" id="6" type="int32"/>
    <field name="tradeGroup" id="7" type="uint32"/>
    <field name="tier" id="8" type="uint8"/>
    <field name="hasOwnFees" id="9" type="uint8"/>
    <field name="reserved16" id="10" type="uint16"/>
    <data name="futuresFees" id="11" type="varString" description="Since rules 9, three int64: the account's futures maker and taker rates in ppm, then 1. If the account has no futures rates, the field is empty"/>
  </sbe:message>

  <!-- ============================== queries ============================== -->
  <sbe:message name="Query" id="70" description="Reads the account's orders or balances, or reference data, from the applied state. Queries are not logged. Kind ORDER returns one ExecutionReport STATUS; OPEN_ORDERS returns up to maxRows of them, with order ids above afterOrderId; BALANCES returns one BalanceRow per asset held; REFERENCE returns the asset and symbol definitions; ACCOUNT returns one AccountDefinition. QueryEnd follows">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="afterOrderId" id="3" type="uint64"/>
    <field name="symbol" id="4" type="uint32"/>
    <field name="maxRows" id="5" type="uint32"/>
    <field name="kind" id="6" type="uint8"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
    <data name="origClientOrderId" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="BalanceRow" id="71">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="free" id="3" type="int64"/>
    <field name="locked" id="4" type="int64"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32"/>
  </sbe:message>
  <sbe:message name="QueryEnd" id="72" description="Ends the response to a Query. privateSequence is the account's latest sequence number at that moment">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="rows" id="3" type="uint32"/>
    <field name="more" id="4" type="uint8"/>
    <field name="kind" id="5" type="uint8"/>
    <field name="reason" id="6" type="RejectReason"/>
    <field name="digest" id="7" type="uint64" description="Digest of the whole state at header.position, for kind REFERENCE; 0 for other kinds"/>
  </sbe:message>

  <!-- ============================== binary gateway sessions ============================== -->
  <sbe:message name="Challenge" id="80" description="The server sends this message as soon as a client connects">
    <field name="serverTimeNs" id="1" type="int64"/>
    <field name="heartbeatIntervalMs" id="2" type="uint32"/>
    <field name="maxMessageBytes" id="3" type="uint32"/>
    <field name="challenge" id="4" type="Challenge32"/>
  </sbe:message>
  <sbe:message name="Logon" id="81" description="mac = HMAC-SHA256(apiSecret, the challenge bytes followed by timestampNs as 8 little-endian bytes). For an Ed25519 key, mac is 0 and signature covers the same bytes">
    <field name="timestampNs" id="1" type="int64"/>
    <field name="lastPrivateSequence" id="2" type="uint64"/>
    <field name="cancelOnDisconnect" id="3" type="uint8" description="What the end of the connection cancels. 0: nothing; 1: all orders of the account; 2: the orders that the connection has placed, since rules 9"/>
    <field name="resend" id="4" type="uint8" description="1: resend the events after lastPrivateSequence"/>
    <field name="countsRequests" id="5" type="uint8" description="1: this session's commands with flag 1 in their CommandHeader are sequenced requests"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved32" id="6" type="uint32"/>
    <field name="mac" id="7" type="Mac32"/>
    <data name="apiKey" id="8" type="varString"/>
    <data name="signature" id="9" type="varString" description="A 64-byte Ed25519 signature (RFC 8032), or empty. The field may be omitted, including its length byte"/>
  </sbe:message>
  <sbe:message name="LogonAck" id="82">
    <field name="account" id="1" type="uint64"/>
    <field name="session" id="2" type="uint64"/>
    <field name="privateSequence" id="3" type="uint64"/>
    <field name="permissions" id="4" type="uint32"/>
    <field name="heartbeatIntervalMs" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="SessionReject" id="83" description="The gateway has rejected one message or, if closing = 1, is closing the connection">
    <field name="requestIdHigh" id="1" type="uint64"/>
    <field name="requestIdLow" id="2" type="uint64"/>
    <field name="sessionError" id="3" type="SessionError"/>
    <field name="templateId" id="4" type="uint16"/>
    <field name="closing" id="5" type="uint8"/>
    <field name="reserved8" id="6" type="uint8"/>
    <field name="reserved16" id="7" type="uint16"/>
    <field name="retryAfterMs" id="8" type="uint32"/>
    <field name="reserved32" id="9" type="uint32"/>
    <data name="text" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="Heartbeat" id="84" description="Each side sends a Heartbeat after heartbeatIntervalMs of silence. echo = 1 requests a reply">
    <field name="sentNs" id="1" type="int64"/>
    <field name="echo" id="2" type="uint8"/>
    <field name="reserved8" id="3" type="uint8"/>
    <field name="reserved16" id="4" type="uint16"/>
    <field name="reserved32" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="Logout" id="85" description="The client ends the session. With cancelOnDisconnect, the account's orders are cancelled">
    <field name="reserved" id="1" type="uint64"/>
  </sbe:message>
  <sbe:message name="ResendRequest" id="86" description="Requests the private events with fromSequence &lt;= sequence number &lt;= toSequence (0: up to the latest)">
    <field name="fromSequence" id="1" type="uint64"/>
    <field name="toSequence" id="2" type="uint64"/>
  </sbe:message>
  <sbe:message name="ResendEnd" id="87" description="Ends a resend. If firstAvailable is above fromSequence, the events in between are gone; query orders and balances instead">
    <field name="fromSequence" id="1" type="uint64"/>
    <field name="toSequence" id="2" type="uint64"/>
    <field name="firstAvailable" id="3" type="uint64"/>
    <field name="sentCount" id="4" type="uint64"/>
  </sbe:message>
  <sbe:message name="Redirect" id="88" description="This node cannot serve the command or query, which had no effect. Resend it with the same request id to the node named here. If cluster is set, that cluster trades the symbol">
    <field name="requestIdHigh" id="1" type="uint64"/>
    <field name="requestIdLow" id="2" type="uint64"/>
    <field name="term" id="3" type="int64" description="The latest leadership term that this node knows, or 0"/>
    <field name="leader" id="4" type="int32" description="The leader's member id. -1: no leader is known; retry on any node after retryAfterMs"/>
    <field name="retryAfterMs" id="5" type="uint32"/>
    <field name="restPort" id="6" type="uint16"/>
    <field name="sbePort" id="7" type="uint16"/>
    <field name="templateId" id="8" type="uint16" description="Template id of the message that was not served"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="epoch" id="11" type="uint64" description="If cluster is set, the epoch of the partition map that assigns the symbol to it. A client with an older map should fetch the new one from the Coordinator"/>
    <data name="host" id="10" type="varString"/>
    <data name="cluster" id="12" type="varString" description="Empty for the node's own cluster, in which case leader is one of its members"/>
    <data name="nodes" id="13" type="varString" description="If cluster is set, the binary endpoints of its nodes as host:port, separated by spaces"/>
  </sbe:message>
  <sbe:message name="NewLeaderEvent" id="89" description="Sent to every logged-on session when another node becomes the leader, and before a leader steps down. leader is -1 if there is no leader yet, and host is empty if the address is unknown">
    <field name="term" id="1" type="int64" description="The latest leadership term that this node knows. The new leader's term may be later"/>
    <field name="leader" id="2" type="int32"/>
    <field name="restPort" id="3" type="uint16"/>
    <field name="sbePort" id="4" type="uint16"/>
    <data name="host" id="5" type="varString"/>
  </sbe:message>
  <sbe:message name="Subscribe" id="90" description="Subscribes to one symbol's public market data. The response is SubscribeAck, then a snapshot (DepthUpdate for DEPTH, BookSnapshot for ORDERS, StatusUpdate for STATUS, MarkPriceUpdate for MARK_PRICE), then updates without gaps">
    <field name="requestIdHigh" id="1" type="uint64"/>
    <field name="requestIdLow" id="2" type="uint64"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="kind" id="4" type="MarketDataKind"/>
    <field name="unsubscribe" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
  </sbe:message>
  <sbe:message name="SubscribeAck" id="91">
    <field name="requestIdHigh" id="1" type="uint64"/>
    <field name="requestIdLow" id="2" type="uint64"/>
    <field name="symbolSequence" id="3" type="uint64"/>
    <field name="symbol" id="4" type="uint32"/>
    <field name="kind" id="5" type="MarketDataKind"/>
    <field name="unsubscribe" id="6" type="uint8"/>
    <field name="reserved16" id="7" type="uint16"/>
  </sbe:message>
  <sbe:message name="FeedResendRequest" id="92" description="Requests packets of this node's UDP feed. The response is up to 256 packets, then FeedResendEnd">
    <field name="feedId" id="1" type="uint64"/>
    <field name="firstPacket" id="2" type="uint64"/>
    <field name="count" id="3" type="uint32"/>
    <field name="reserved32" id="4" type="uint32"/>
  </sbe:message>
  <sbe:message name="FeedResendEnd" id="93" description="Ends the response to a FeedResendRequest. If feedId differs from the request's, or firstAvailable is above firstPacket, the packets are gone">
    <field name="feedId" id="1" type="uint64" description="The feed that this node sends now"/>
    <field name="firstPacket" id="2" type="uint64"/>
    <field name="firstAvailable" id="3" type="uint64"/>
    <field name="sentCount" id="4" type="uint32"/>
    <field name="reserved32" id="5" type="uint32"/>
  </sbe:message>

  <!-- ============================== derived market data ============================== -->
  <sbe:message name="DepthUpdate" id="100" description="All of a symbol's price levels that one log entry changed. firstUpdateId is the previous lastUpdateId + 1. Quantity 0 removes a level. With snapshot = 1, the levels replace the client's whole book">
    <field name="position" id="1" type="int64"/>
    <field name="timestampNs" id="2" type="int64"/>
    <field name="firstUpdateId" id="3" type="uint64"/>
    <field name="lastUpdateId" id="4" type="uint64"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="snapshot" id="6" type="uint8"/>
    <field name="more" id="7" type="uint8" description="1: the snapshot continues in the next message"/>
    <field name="reserved16" id="8" type="uint16"/>
    <group name="levels" id="9" dimensionType="groupSizeEncoding">
      <field name="price" id="10" type="int64"/>
      <field name="quantity" id="11" type="int64"/>
      <field name="orderCount" id="12" type="uint32"/>
      <field name="side" id="13" type="Side"/>
      <field name="reserved8" id="14" type="uint8"/>
      <field name="reserved16" id="15" type="uint16"/>
    </group>
  </sbe:message>
  <sbe:message name="BookSnapshot" id="101" description="The resting orders as of symbolSequence, best level first, in queue order">
    <field name="position" id="1" type="int64"/>
    <field name="symbolSequence" id="2" type="uint64"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="more" id="4" type="uint8"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <group name="orders" id="7" dimensionType="groupSizeEncoding">
      <field name="orderId" id="8" type="uint64"/>
      <field name="price" id="9" type="int64"/>
      <field name="quantity" id="10" type="int64"/>
      <field name="side" id="11" type="Side"/>
      <field name="reserved8" id="12" type="uint8"/>
      <field name="reserved16" id="13" type="uint16"/>
      <field name="reserved32" id="14" type="uint32"/>
    </group>
  </sbe:message>
  <sbe:message name="StatusUpdate" id="96" description="A symbol's whole trading state, sent whenever a part of it changes. It takes no sequence number, so header.symbolSequence is 0">
    <field name="header" id="1" type="EventHeader"/>
    <field name="lastSequence" id="2" type="uint64" description="The symbolSequence of the symbol's last event"/>
    <field name="migration" id="3" type="uint64" description="Increases with each migration of the symbol; 0 before the first"/>
    <field name="delistNs" id="4" type="int64" description="When the symbol closes permanently; 0 if it is not delisted"/>
    <field name="auctionPrice" id="5" type="int64" description="The indicative price, or the final one if auctionState is DONE; 0 if nothing would trade"/>
    <field name="auctionQuantity" id="6" type="int64"/>
    <field name="auctionSurplus" id="7" type="int64" description="Unmatched buy quantity minus unmatched sell quantity at that price"/>
    <field name="auctionEndNs" id="8" type="int64" description="The earliest end of the auction"/>
    <field name="status" id="9" type="TradingStatus" description="The status on this cluster: CLOSED unless role is OPEN"/>
    <field name="auctionState" id="10" type="AuctionState" description="NONE: the other auction fields are 0"/>
    <field name="role" id="11" type="SymbolRole" description="OPEN: this cluster has the symbol. FROZEN: it is about to migrate. AWAY: another cluster has it"/>
    <data name="cluster" id="12" type="varString" description="Where the symbol continues; empty if role is OPEN"/>
  </sbe:message>
  <sbe:message name="MarkPriceUpdate" id="97" description="A contract's prices and funding, in 1e-8, sent once per second. It takes no sequence number, so header.symbolSequence is 0">
    <field name="header" id="1" type="EventHeader"/>
    <field name="markPrice" id="2" type="int64"/>
    <field name="indexPrice" id="3" type="int64" description="0 if there has been no index yet"/>
    <field name="fundingRate" id="4" type="int64" description="The last funding rate"/>
    <field name="nextFundingRate" id="5" type="int64" description="The estimated next funding rate"/>
    <field name="nextFundingNs" id="6" type="int64"/>
    <field name="isStale" id="7" type="uint8" description="1: too few price feeds are live, so orders may only reduce positions"/>
    <field name="isFunded" id="8" type="uint8" description="1: fundingRate was due in this second"/>
  </sbe:message>
  <sbe:message name="FeedPacket" id="102" description="Starts a packet of the UDP feed. The packet's messages follow, each in its own frame">
    <field name="feedId" id="1" type="uint64" description="Identifies one run of one node"/>
    <field name="packetNumber" id="2" type="uint64" description="Counts from 1 within the feed"/>
    <field name="member" id="3" type="int32" description="The sender's member id; -1: a standalone exchange or a standby"/>
    <field name="messageCount" id="4" type="uint16" description="0: a heartbeat"/>
    <field name="reserved16" id="5" type="uint16"/>
  </sbe:message>

  <!-- ============================== transfers between clusters ============================== -->
  <sbe:message name="TransferOut" id="23" description="Debits the free balance of the account in the header, for transfer to its wallet on another cluster. The response has the transfer's number; each target has its own sequence of numbers">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="amount" id="2" type="int64"/>
    <field name="asset" id="3" type="uint32"/>
    <field name="mayBeLess" id="4" type="uint8" description="1: transfer the whole free balance if it is less than the amount. Since rules 9, 2: the same, plus half of the free balance that would remain"/>
    <field name="reserved8" id="5" type="uint8" description="Since rules 9, 1 marks an operator's transfer, which passes while money waits. Since rules 10, 2 marks a transfer that funds a waiting command"/>
    <field name="reserved16" id="6" type="uint16"/>
    <data name="target" id="7" type="varString" description="Name of the other cluster"/>
  </sbe:message>
  <sbe:message name="TransferIn" id="24" description="Credits a transfer on the target, exactly once and in number order">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="number" id="4" type="uint64"/>
    <field name="settled" id="5" type="uint64" description="The source has finished all transfers up to this number"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="assetScale" id="7" type="uint8"/>
    <field name="accountStatus" id="8" type="AccountStatus" description="The account's status on the source. If the target has to create the account, it uses this status"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="assetName" id="10" type="Name16"/>
    <data name="source" id="11" type="varString" description="Name of the source cluster"/>
  </sbe:message>
  <sbe:message name="TransferDone" id="25" description="The target has credited the transfer, so the source deletes it">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64"/>
    <data name="target" id="3" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferBack" id="26" description="The target has refused the transfer, so the source refunds the account">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64"/>
    <data name="target" id="3" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferReport" id="51" description="Private, unsequenced. The response to the four transfer commands. If the balance changed, a BalanceUpdate with source 0 precedes it">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64"/>
    <field name="nextNumber" id="4" type="uint64" description="In response to TransferIn, the number that the target expects next from this source. On the source, the tag of the timeline that sent the transfer"/>
    <field name="amount" id="5" type="int64"/>
    <field name="sentPosition" id="6" type="int64" description="Position of the TransferOut in the source's log; 0 on the target"/>
    <field name="sentTimeNs" id="7" type="int64" description="Time of the TransferOut; 0 on the target"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="state" id="9" type="TransferState"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reason" id="11" type="RejectReason" description="Why the target refused the transfer"/>
    <data name="cluster" id="12" type="varString" description="The other cluster"/>
  </sbe:message>
  <sbe:message name="FundsMissing" id="52" description="Private, unsequenced, sent to the requesting session before a Reject with reason FUNDS_MISSING. It gives the order's shortfall">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="missing" id="3" type="int64"/>
    <field name="asset" id="4" type="uint32"/>
    <field name="reserved" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="OrderListReport" id="54" description="Private, unsequenced, sent to all of the account's sessions. An order list has started, or all its orders have ended. The order ids are consecutive, starting at firstOrderId">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="orderListId" id="3" type="uint64"/>
    <field name="firstOrderId" id="4" type="uint64"/>
    <field name="createdNs" id="5" type="int64"/>
    <field name="contingencyType" id="6" type="ContingencyType"/>
    <field name="listStatus" id="7" type="OrderListStatus"/>
    <field name="orderCount" id="8" type="uint8"/>
    <field name="reserved8" id="9" type="uint8"/>
    <field name="reserved32" id="10" type="uint32"/>
    <data name="listClientOrderId" id="11" type="varString"/>
    <data name="firstClientOrderId" id="12" type="varString"/>
    <data name="secondClientOrderId" id="13" type="varString"/>
    <data name="thirdClientOrderId" id="14" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferRow" id="73" description="Part of the response to a TRANSFERS query: a transfer that is open on the source, or that the target has refused and the source has not yet settled">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64"/>
    <field name="amount" id="4" type="int64"/>
    <field name="sentPosition" id="5" type="int64"/>
    <field name="sentTimeNs" id="6" type="int64"/>
    <field name="asset" id="7" type="uint32"/>
    <field name="assetScale" id="8" type="uint8"/>
    <field name="accountStatus" id="9" type="AccountStatus"/>
    <field name="state" id="10" type="TransferState" description="SENT or REFUSED"/>
    <field name="reserved8" id="11" type="uint8"/>
    <field name="assetName" id="12" type="Name16"/>
    <data name="cluster" id="13" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferPair" id="74" description="Part of the response to a TRANSFERS query: the transfer numbers between this cluster and one other">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="lastSent" id="3" type="uint64"/>
    <field name="settledSent" id="4" type="uint64" description="This cluster has finished all its transfers up to this number"/>
    <field name="lastReceived" id="5" type="uint64"/>
    <field name="settledReceived" id="6" type="uint64" description="The other cluster had finished all its transfers up to this number when it last reported"/>
    <field name="openCount" id="7" type="uint32"/>
    <field name="refusedCount" id="8" type="uint32"/>
    <data name="cluster" id="9" type="varString"/>
  </sbe:message>

  <!-- ============================== symbol migration between clusters ============================== -->
  <sbe:message name="MoveSymbol" id="27" description="One step of a symbol migration, on the source or the target. EXPORT_AHEAD starts copying while the source still trades. EXPORT_SYMBOL freezes the symbol on the source. OPEN_IMPORTED opens it on the target, and is the commit point. IMPORT_BACK aborts on the target. EXPORT_BACK reopens the symbol on the source. EXPORT_DONE removes its orders from the source">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="The migration's number, which increases with each migration of the symbol"/>
    <field name="hash" id="3" type="uint64" description="For OPEN_IMPORTED, the hash of all parts, from the source's response to EXPORT_SYMBOL"/>
    <field name="parts" id="4" type="uint32" description="For OPEN_IMPORTED, the number of parts"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="step" id="6" type="MoveStep"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
    <data name="cluster" id="10" type="varString" description="The other cluster"/>
  </sbe:message>
  <sbe:message name="ImportChunk" id="28" description="Delivers the symbol's definition, its filters or an open order to the target, replacing any earlier version">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="The migration's number"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="copier" id="4" type="uint32" description="Identifies the copier. Only the copier that sent the latest definition may send other parts"/>
    <field name="part" id="5" type="Part160"/>
  </sbe:message>
  <sbe:message name="ImportAhead" id="29" description="Delivers a piece of a history row, or a request's original result, to the target of a migration. Results may arrive in any order, and more than once">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="copier" id="3" type="uint32" description="As in ImportChunk; applies to history"/>
    <field name="part" id="4" type="Part160"/>
  </sbe:message>
  <sbe:message name="MoveReport" id="53" description="The response to the migration commands: the symbol's state in this log after the command">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64" description="The number of the symbol's last migration in this log"/>
    <field name="hash" id="4" type="uint64" description="FROZEN: the hash of the parts"/>
    <field name="parts" id="5" type="uint32" description="FROZEN: the number of parts. COMING: the parts accepted so far. AWAY: the orders that remain to be removed"/>
    <field name="symbol" id="6" type="uint32"/>
    <field name="role" id="7" type="SymbolRole"/>
    <field name="reserved8" id="8" type="uint8"/>
    <field name="reason" id="9" type="RejectReason" description="Why a part was rejected"/>
    <field name="copier" id="10" type="uint32" description="COMING: the current copier"/>
    <field name="copied" id="11" type="int64" description="COMING: the source's state up to this position of its log has arrived"/>
    <data name="cluster" id="12" type="varString" description="The other cluster in that migration"/>
  </sbe:message>
  <sbe:message name="SymbolPart" id="75" description="Part of the response to a query for a symbol's parts or for stored request results. Also carries a piece of a history row that has arrived from another cluster">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="place" id="3" type="uint64" description="A Query with this value as afterOrderId resumes after this row"/>
    <field name="part" id="4" type="Part160"/>
  </sbe:message>

  <!-- ============================== perpetual contracts ============================== -->
  <sbe:message name="SetContract" id="33" description="Turns a symbol that has no orders into a perpetual contract, or changes a contract's spec. The contract settles in the quote asset, which must have scale 8">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="firstMark" id="2" type="int64" description="The mark price until the first index is available, in 1e-8 of the quote asset. Ignored for an existing contract"/>
    <field name="fundAccount" id="3" type="uint64" description="The id of a new account for the trades of the contract's insurance fund. Ignored for an existing contract"/>
    <field name="fundingInterest" id="4" type="int64" description="The funding rate while the premium is small, in 1e-8"/>
    <field name="fundingCap" id="5" type="int64" description="The maximum absolute funding rate, in 1e-8"/>
    <field name="symbol" id="6" type="uint32"/>
    <field name="liquidationFeePpm" id="7" type="int32"/>
    <field name="fundingHours" id="8" type="uint16" description="The funding interval in hours; must divide 24"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="reserved32" id="10" type="uint32"/>
    <field name="tiers" id="11" type="Tiers192" description="TierRow records (src/protocol/contracts.h), padded with zeros"/>
    <field name="feeds" id="12" type="Feeds72" description="FeedRow records (src/protocol/contracts.h), padded with zeros"/>
  </sbe:message>
  <sbe:message name="PostPrice" id="34" description="Posts a price for a contract's index. The account in the header identifies the feed">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="Must be above the number of this feed's previous price for the contract"/>
    <field name="feedTimeNs" id="3" type="int64"/>
    <field name="price" id="4" type="int64" description="In 1e-8 of the quote asset"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32"/>
  </sbe:message>
  <sbe:message name="ChangeHolding" id="35" description="Changes the account's futures settings or margin; change determines the meaning of value. LEVERAGE: the leverage. MARGIN_TYPE: 1 for isolated, 0 for cross. POSITION_MODE: 1 for hedge mode, 0 for one-way mode. MARGIN: an amount to add to an isolated position (negative to remove). WALLET: an amount to transfer from the free balance to the futures wallet (negative for the reverse). FUND: an amount to pay from the futures wallet into the contract's insurance fund">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="value" id="2" type="int64"/>
    <field name="symbol" id="3" type="uint32" description="Not needed for POSITION_MODE and WALLET"/>
    <field name="change" id="4" type="HoldingChange"/>
    <field name="side" id="5" type="HoldingSide" description="Only for MARGIN"/>
    <field name="reserved16" id="6" type="uint16"/>
  </sbe:message>
  <sbe:message name="DelistContract" id="36" description="Closes a contract permanently. The contract is reduce-only for 30 minutes, and then the engine closes all positions at the mean index price over that period">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="reserved" id="3" type="uint32"/>
  </sbe:message>
  <sbe:message name="HoldingUpdate" id="58" description="Private, unsequenced. A position, or the futures wallet, after a change. Also the response to ChangeHolding">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="The futures wallet balance, excluding isolated margins"/>
    <field name="quantity" id="4" type="int64" description="Negative for a short position"/>
    <field name="cost" id="5" type="int64" description="The position's total entry value; negative for a short position"/>
    <field name="isolatedMargin" id="6" type="int64"/>
    <field name="allIsolated" id="18" type="int64" description="The total isolated margin of all the account's positions"/>
    <field name="profit" id="7" type="int64" description="The PnL realised by this change"/>
    <field name="amount" id="8" type="int64" description="Fees and transfers in this change; negative if paid"/>
    <field name="funding" id="14" type="int64" description="Funding booked with this change; negative if paid"/>
    <field name="closedQuantity" id="15" type="int64" description="The quantity closed by TAKEOVER, DELEVERAGING or DELISTING; negative for a short position"/>
    <field name="closedNotional" id="16" type="int64" description="The notional at which that quantity was closed"/>
    <field name="tradeId" id="17" type="uint64" description="Set for TRADE. Since rules 9, also set with closedQuantity; no public Trade has that id"/>
    <field name="leverage" id="9" type="int32"/>
    <field name="change" id="10" type="HoldingChange"/>
    <field name="side" id="11" type="HoldingSide"/>
    <field name="isIsolated" id="12" type="uint8"/>
    <field name="isHedged" id="13" type="uint8" description="The account's position mode"/>
    <data name="totals" id="19" type="varString" description="Since rules 7, the position's realised PnL since it was opened, excluding fees and funding (int64). If the total is 0, the field is empty"/>
  </sbe:message>
  <sbe:message name="MarkPrice" id="59" description="Public, unsequenced, sent once per second. Prices and rates are in 1e-8">
    <field name="header" id="1" type="EventHeader"/>
    <field name="mark" id="2" type="int64"/>
    <field name="index" id="3" type="int64" description="0 if there has been no index yet"/>
    <field name="fundingRate" id="4" type="int64" description="The last funding rate"/>
    <field name="nextFundingRate" id="5" type="int64" description="The estimated next funding rate, assuming that the average premium stays the same"/>
    <field name="nextFundingNs" id="6" type="int64"/>
    <field name="premium" id="11" type="int64" description="This second's premium sample, if there is one"/>
    <field name="openInterest" id="12" type="int64" description="The total quantity of all long positions"/>
    <field name="fundEquity" id="13" type="int64" description="The equity of the contract's insurance fund at the mark price"/>
    <field name="fundQuantity" id="14" type="int64" description="The insurance fund's remaining position from takeovers; negative for a short position"/>
    <field name="isStale" id="7" type="uint8" description="1: too few feeds are live, so liquidations are paused and orders may only reduce positions"/>
    <field name="isFunded" id="8" type="uint8" description="1: fundingRate was due in this second"/>
    <field name="hasPremium" id="9" type="uint8"/>
    <field name="isBehind" id="15" type="uint8" description="1: the previous second's liquidations did not finish within that second"/>
    <field name="reserved32" id="10" type="uint32"/>
  </sbe:message>
  <sbe:message name="ContractDefinition" id="60" description="A perpetual contract's spec, sent after its SymbolDefinition. Also the response to SetContract and DelistContract">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="fundAccount" id="3" type="uint64"/>
    <field name="fundingInterest" id="4" type="int64"/>
    <field name="fundingCap" id="5" type="int64"/>
    <field name="closesNs" id="6" type="int64" description="When a delisted contract closes; 0 if it is not delisted"/>
    <field name="symbol" id="7" type="uint32"/>
    <field name="liquidationFeePpm" id="8" type="int32"/>
    <field name="fundingHours" id="9" type="uint16"/>
    <field name="reserved16" id="10" type="uint16"/>
    <field name="reserved32" id="11" type="uint32"/>
    <field name="tiers" id="12" type="Tiers192"/>
    <field name="feeds" id="13" type="Feeds72"/>
  </sbe:message>
  <sbe:message name="PricePosted" id="61" description="Private, unsequenced. The response to PostPrice">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64"/>
  </sbe:message>
  <sbe:message name="MarginCall" id="62" description="Private, unsequenced. A margin group's equity has fallen to 5/4 of its maintenance margin. One is sent for each position in the group">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="The futures wallet balance, excluding isolated margins"/>
    <field name="quantity" id="4" type="int64" description="Negative for a short position"/>
    <field name="isolatedMargin" id="5" type="int64"/>
    <field name="mark" id="6" type="int64"/>
    <field name="profit" id="7" type="int64" description="Unrealised PnL"/>
    <field name="maintenanceMargin" id="8" type="int64"/>
    <field name="side" id="9" type="HoldingSide"/>
    <field name="isIsolated" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
    <field name="reserved32" id="12" type="uint32"/>
  </sbe:message>
  <sbe:message name="HoldingRow" id="76" description="Part of the response to a HOLDINGS query: the account's position on one side of a contract, valued at the mark price. Amounts and prices are in 1e-8 of the quote asset">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="cost" id="4" type="int64"/>
    <field name="averagePrice" id="5" type="int64"/>
    <field name="isolatedMargin" id="6" type="int64"/>
    <field name="mark" id="7" type="int64"/>
    <field name="value" id="8" type="int64" description="The notional at the mark price; negative for a short position"/>
    <field name="profit" id="9" type="int64" description="Unrealised PnL"/>
    <field name="initialMargin" id="10" type="int64" description="The position's initial margin, excluding open orders"/>
    <field name="orderMargin" id="11" type="int64"/>
    <field name="maintenanceMargin" id="12" type="int64"/>
    <field name="liquidationPrice" id="13" type="int64" description="0 if there is none"/>
    <field name="openBuys" id="14" type="int64" description="The notional of open buy orders that may open or increase a position"/>
    <field name="openSells" id="15" type="int64"/>
    <field name="leverage" id="16" type="int32"/>
    <field name="side" id="17" type="HoldingSide"/>
    <field name="isIsolated" id="18" type="uint8"/>
    <field name="deleveragingRank" id="19" type="uint8" description="The position's rank in the auto-deleveraging queue, from 0 to 4 (deleveraged first)"/>
    <field name="reserved8" id="20" type="uint8"/>
  </sbe:message>
  <sbe:message name="FuturesWalletRow" id="77" description="Part of the response to a HOLDINGS query: the account's futures wallet, in the settlement asset of all contracts">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="The balance, excluding isolated margins"/>
    <field name="available" id="4" type="int64" description="The balance available for new orders"/>
    <field name="withdrawable" id="5" type="int64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="isHedged" id="7" type="uint8"/>
    <field name="reserved8" id="8" type="uint8"/>
    <field name="reserved16" id="9" type="uint16"/>
  </sbe:message>

  <!-- ============================== custody and the ledger ============================== -->
  <sbe:message name="SetCustodyTerms" id="110" description="Offers an asset on a network, or replaces its terms there">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="minWithdrawal" id="2" type="int64"/>
    <field name="withdrawalFee" id="3" type="int64"/>
    <field name="dailyLimit" id="4" type="int64" description="The most that an account may withdraw in a UTC day; 0: no limit"/>
    <field name="approvalAbove" id="5" type="int64" description="An operator must approve once the account's total for the day exceeds this amount"/>
    <field name="secondApprovalAbove" id="6" type="int64" description="Above this total, two operators must approve"/>
    <field name="asset" id="7" type="uint32"/>
    <field name="dailyCount" id="8" type="uint32" description="The most withdrawals that an account may request in a UTC day"/>
    <field name="addressDelaySeconds" id="9" type="uint32"/>
    <field name="withdrawEnabled" id="10" type="uint8"/>
    <field name="reserved8" id="11" type="uint8"/>
    <field name="reserved16" id="12" type="uint16"/>
    <field name="network" id="13" type="Name16"/>
  </sbe:message>
  <sbe:message name="AddDepositAddress" id="111" description="Adds an unused address to a network's pool. A known address changes nothing">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="network" id="2" type="Name16"/>
    <data name="address" id="3" type="varString"/>
    <data name="tag" id="4" type="varString"/>
  </sbe:message>
  <sbe:message name="AssignDepositAddress" id="112" description="Gives the account the pool's oldest unused address, unless it has one on this network">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="network" id="2" type="Name16"/>
  </sbe:message>
  <sbe:message name="ListWithdrawalAddress" id="113" description="Adds an address to an account's allowlist, or removes it">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="isRemoval" id="3" type="uint8"/>
    <field name="reserved8" id="4" type="uint8"/>
    <field name="reserved16" id="5" type="uint16"/>
    <field name="reserved32" id="6" type="uint32"/>
    <field name="network" id="7" type="Name16"/>
    <data name="address" id="8" type="varString"/>
    <data name="tag" id="9" type="varString"/>
  </sbe:message>
  <sbe:message name="CreditDeposit" id="114" description="Credits a deposit, once for each external id">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64" description="0: the account that the address was assigned to"/>
    <field name="amount" id="3" type="int64"/>
    <field name="asset" id="4" type="uint32"/>
    <field name="reserved" id="5" type="uint32" description="From rules 9: when the deposit arrived, in Unix seconds. 0: unknown, so its receipt never expires"/>
    <field name="network" id="6" type="Name16"/>
    <data name="address" id="7" type="varString"/>
    <data name="tag" id="8" type="varString"/>
    <data name="externalId" id="9" type="varString"/>
  </sbe:message>
  <sbe:message name="RequestWithdrawal" id="115" description="Takes an amount from the free balance, and holds it until the withdrawal ends">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="amount" id="2" type="int64" description="Including the fee"/>
    <field name="asset" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32"/>
    <field name="network" id="5" type="Name16"/>
    <data name="address" id="6" type="varString"/>
    <data name="tag" id="7" type="varString"/>
    <data name="clientId" id="8" type="varString" description="If set, the account can use it for one withdrawal only"/>
  </sbe:message>
  <sbe:message name="AdvanceWithdrawal" id="116" description="Moves a withdrawal towards a state">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="withdrawalId" id="2" type="uint64"/>
    <field name="actor" id="3" type="uint64" description="APPROVED: the operator's main account. CLAIMED, CONFIRMED and RELEASED: the claimant"/>
    <field name="state" id="4" type="PaymentState"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <field name="reserved32" id="7" type="uint32"/>
    <data name="externalId" id="8" type="varString" description="CONFIRMED: the payment's id on its network"/>
  </sbe:message>
  <sbe:message name="InternalTransfer" id="117" description="Moves free funds to another account of the same user. The gateway checks the ownership">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="owner" id="3" type="uint64" description="The user's main account. The gateway fills it in"/>
    <field name="amount" id="4" type="int64"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32" description="On the binary port, the sub-account that pays; 0: the main account pays"/>
  </sbe:message>
  <sbe:message name="CollectFunds" id="118" description="Moves fees, or part of an insurance fund, to an account's free balance">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="asset" id="4" type="uint32"/>
    <field name="symbol" id="5" type="uint32" description="For INSURANCE"/>
    <field name="book" id="6" type="LedgerBook"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
  </sbe:message>
  <sbe:message name="ClosePositions" id="119" description="Places a closing MARKET order for each position of the account, even if the account is disabled">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="reserved" id="2" type="uint64"/>
  </sbe:message>
  <sbe:message name="SetNetworkRules" id="103" description="Since rules 9. Replaces a network's rules for an asset, and credits the held deposits that the new rules allow">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="minDeposit" id="2" type="int64" description="A smaller deposit is held"/>
    <field name="withdrawalStep" id="3" type="int64" description="The amount that a withdrawal pays is a multiple of this amount"/>
    <field name="asset" id="4" type="uint32"/>
    <field name="depositEnabled" id="5" type="uint8" description="0: deposits are held"/>
    <field name="memoRequired" id="6" type="uint8" description="For all assets on the network, like the patterns"/>
    <field name="reserved16" id="7" type="uint16"/>
    <field name="network" id="8" type="Name16"/>
    <data name="addressPattern" id="9" type="varString" description="A regular expression, which the gateways apply; empty: none"/>
    <data name="memoPattern" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="ChangeDepositAddress" id="104" description="Since rules 9. Makes an address an account's deposit address, or retires an address">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64" description="0: retires the address. It is never shown again, but deposits still reach its account"/>
    <field name="network" id="3" type="Name16"/>
    <data name="address" id="4" type="varString"/>
    <data name="tag" id="5" type="varString"/>
  </sbe:message>
  <sbe:message name="CreditExactDeposit" id="105" description="Since rules 9. A CreditDeposit whose amount has more decimals than the asset">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64" description="0: the account that the address was assigned to"/>
    <field name="amount" id="3" type="int64" description="Rounded down"/>
    <field name="dust" id="4" type="int64" description="The rest, in 10^-18 of the asset's smallest unit"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="arrivalSeconds" id="6" type="uint32"/>
    <field name="network" id="7" type="Name16"/>
    <data name="address" id="8" type="varString"/>
    <data name="tag" id="9" type="varString"/>
    <data name="externalId" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="ReverseDeposit" id="106" description="Since rules 9. Takes back a deposit that its network has lost, once. The fields must equal those of the deposit">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64" description="0: the account that the address was assigned to"/>
    <field name="amount" id="3" type="int64" description="Rounded down"/>
    <field name="dust" id="4" type="int64" description="The rest, in 10^-18 of the asset's smallest unit"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32"/>
    <field name="network" id="7" type="Name16"/>
    <data name="address" id="8" type="varString"/>
    <data name="tag" id="9" type="varString"/>
    <data name="externalId" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="ApproveDeposit" id="107" description="Since rules 9. Credits a held deposit">
    <field name="header" id="1" type="CommandHeader"/>
    <data name="externalId" id="2" type="varString"/>
  </sbe:message>
  <sbe:message name="CustodyTerms" id="120" description="The response to SetCustodyTerms; also sent as reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="minWithdrawal" id="3" type="int64"/>
    <field name="withdrawalFee" id="4" type="int64"/>
    <field name="dailyLimit" id="5" type="int64" description="The most that an account may withdraw in a UTC day; 0: no limit"/>
    <field name="approvalAbove" id="6" type="int64" description="An operator must approve once the account's total for the day exceeds this amount"/>
    <field name="secondApprovalAbove" id="7" type="int64" description="Above this total, two operators must approve"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="dailyCount" id="9" type="uint32" description="The most withdrawals that an account may request in a UTC day"/>
    <field name="addressDelaySeconds" id="10" type="uint32"/>
    <field name="withdrawEnabled" id="11" type="uint8"/>
    <field name="reserved8" id="12" type="uint8"/>
    <field name="reserved16" id="13" type="uint16"/>
    <field name="network" id="14" type="Name16"/>
    <field name="unusedAddresses" id="15" type="uint64" description="In the network's pool"/>
  </sbe:message>
  <sbe:message name="NetworkRules" id="108" description="The response to SetNetworkRules; also sent as reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="minDeposit" id="3" type="int64" description="A smaller deposit is held"/>
    <field name="withdrawalStep" id="4" type="int64" description="The amount that a withdrawal pays is a multiple of this amount"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="depositEnabled" id="6" type="uint8" description="0: deposits are held"/>
    <field name="memoRequired" id="7" type="uint8" description="For all assets on the network, like the patterns"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="network" id="9" type="Name16"/>
    <field name="dueDeposits" id="10" type="uint64" description="In a response: the held deposits that the rules allow, and that a repeat of the command will credit"/>
    <data name="addressPattern" id="11" type="varString" description="A regular expression, which the gateways apply; empty: none"/>
    <data name="memoPattern" id="12" type="varString"/>
  </sbe:message>
  <sbe:message name="CustodyBalance" id="109" description="A row of a query: an account's funds outside its balances, or with account 0 an asset's totals">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="withdrawing" id="3" type="int64" description="Open withdrawals, with their fees"/>
    <field name="held" id="4" type="int64" description="Held deposits"/>
    <field name="shortfall" id="5" type="int64" description="What the reversals of deposits could not take back"/>
    <field name="dustUnits" id="6" type="int64" description="0, or below 0 after a reversal"/>
    <field name="dust" id="7" type="int64" description="In 10^-18 of the asset's smallest unit; adds to dustUnits"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="isFrozen" id="9" type="uint8" description="Not 0: the account has a shortfall, and is disabled. 2 under rules 10, where a shortfall restricts a customer"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
  </sbe:message>
  <sbe:message name="AddressReport" id="121" description="A deposit address, or an address on the account's allowlist">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="listedNs" id="3" type="int64" description="When the address joined the allowlist; 0: a deposit address, or one that was removed"/>
    <field name="network" id="4" type="Name16"/>
    <data name="address" id="5" type="varString"/>
    <data name="tag" id="6" type="varString"/>
  </sbe:message>
  <sbe:message name="PaymentReport" id="122" description="The state of a deposit, a withdrawal or an internal transfer">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="paymentId" id="3" type="uint64"/>
    <field name="amount" id="4" type="int64" description="Excluding the fee"/>
    <field name="fee" id="5" type="int64"/>
    <field name="createdNs" id="6" type="int64"/>
    <field name="counterparty" id="7" type="uint64" description="INTERNAL: the receiving account. A HELD withdrawal: its first approver. Once claimed: the claimant. A REVERSED deposit: the account's shortfall in the asset"/>
    <field name="owner" id="8" type="uint64" description="The account whose history lists the payment"/>
    <field name="asset" id="9" type="uint32"/>
    <field name="kind" id="10" type="PaymentKind"/>
    <field name="state" id="11" type="PaymentState"/>
    <field name="approvalsMissing" id="12" type="uint8"/>
    <field name="isRepeat" id="13" type="uint8" description="1: nothing has changed. For a payment that has ended, only the id, kind and state are set"/>
    <field name="network" id="14" type="Name16"/>
    <data name="address" id="15" type="varString"/>
    <data name="tag" id="16" type="varString"/>
    <data name="clientId" id="17" type="varString"/>
    <data name="externalId" id="18" type="varString"/>
  </sbe:message>
  <sbe:message name="Posting" id="123" description="Event ring only: a change of a balance, for the ledger. Fills, PnL and funding have no postings, because their own events describe them">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="amount" id="3" type="int64" description="Credited to book and debited to counterBook; may be negative"/>
    <field name="balance" id="4" type="int64" description="The account's balance in the book afterwards; 0 for a house book"/>
    <field name="reference" id="5" type="uint64" description="The id of the payment or prevented match, or the number of the transfer"/>
    <field name="counterAccount" id="6" type="uint64" description="The account behind CLEARING, if it is the same user's or the operator's"/>
    <field name="asset" id="7" type="uint32"/>
    <field name="book" id="8" type="LedgerBook"/>
    <field name="counterBook" id="9" type="LedgerBook"/>
    <field name="reason" id="10" type="LedgerReason"/>
    <field name="reserved8" id="11" type="uint8" description="1 from rules 9 on: a manual credit or debit also belongs in the wallet's histories"/>
    <data name="note" id="12" type="varString" description="An external id, a client's id, or the other cluster"/>
  </sbe:message>
  <sbe:message name="HouseFunds" id="124" description="A fee account or an insurance fund: the response to CollectFunds, and a row of a HOUSE_FUNDS query">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="balance" id="3" type="int64"/>
    <field name="collectable" id="4" type="int64"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="book" id="6" type="LedgerBook"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>
  <sbe:message name="PositionsClosed" id="125" description="The last event of a ClosePositions">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="remainingCount" id="3" type="uint64" description="Positions that the book could not absorb"/>
  </sbe:message>
  <sbe:message name="MarginRow" id="126" description="A row of a RISK query: an account's weakest margin group. header.symbol is 0 for its cross positions">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="equity" id="3" type="int64"/>
    <field name="maintenanceMargin" id="4" type="int64"/>
    <field name="notional" id="5" type="int64"/>
    <field name="ratioPpm" id="6" type="uint32" description="Maintenance margin over equity, at most 1,000,000"/>
    <field name="reserved32" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="OpenInterestRow" id="127" description="A row of a RISK query: a contract">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="openInterest" id="3" type="int64"/>
    <field name="mark" id="4" type="int64"/>
  </sbe:message>

  <sbe:message name="ApproveOpening" id="64" description="Since rules 9. Allows the opening balances of one plan to be credited">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="planHigh" id="2" type="uint64" description="With planLow: a hash of all balances, against which the gateway checks each one"/>
    <field name="planLow" id="3" type="uint64"/>
  </sbe:message>
  <sbe:message name="ApproveAction" id="69" description="Since rules 10. Asks whether two operators want the action of its stamp. The gateway sends the action's commands only if they do">
    <field name="header" id="1" type="CommandHeader"/>
  </sbe:message>
  <sbe:message name="CreditOpening" id="65" description="Since rules 9. Credits the balance that a customer brings from another system, once for each account and asset">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="planHigh" id="2" type="uint64"/>
    <field name="planLow" id="3" type="uint64"/>
    <field name="targetAccount" id="4" type="uint64"/>
    <field name="amount" id="5" type="int64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="reserved" id="7" type="uint32"/>
    <field name="name" id="8" type="Name16" description="Of the import"/>
  </sbe:message>
  <sbe:message name="SetDepositCutoff" id="68" description="Since rules 9. The account's deposits up to this time belong to another system, and are never credited here">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="arrivalSeconds" id="3" type="uint32" description="Unix time; replaces an earlier cutoff"/>
    <field name="reserved" id="4" type="uint32"/>
  </sbe:message>
  <sbe:message name="OpeningReport" id="67" description="The last event of each command of an import and of ApproveAction, and a row of an OPENING query">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="targetAccount" id="3" type="uint64"/>
    <field name="amount" id="4" type="int64"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="fact" id="6" type="OpeningFact"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>

  <sbe:message name="SessionStep" id="37" description="Since rules 8, from the FIX gateway only. One step of a durable session. Its request id is 0">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="connection" id="2" type="uint64" description="From OPENED"/>
    <field name="number" id="3" type="uint64" description="The incoming message's sequence number, which must equal the session's nextIn; 0: the step counts no message"/>
    <field name="nextIn" id="4" type="uint64" description="Raises the session's nextIn to this value, if it is higher"/>
    <field name="kind" id="5" type="SessionStepKind"/>
    <field name="options" id="6" type="uint8" description="For OPEN. 1: cancel on disconnect; 2: drop copy; 4: orders may migrate; 8: with 1, only the connection's orders; 64: with 2, also the sub-accounts. For EXECUTE. 1: only if the queried order is open. For CLOSE. 1: the session needs a reset"/>
    <data name="payload" id="7" type="varString" description="The session's name, or a whole command whose CommandHeader is ignored"/>
    <data name="note" id="8" type="varString" description="Bytes that the step's SessionEvents return"/>
  </sbe:message>

  <sbe:message name="CommitRecords" id="38" description="Since rules 9, from a node only. One piece of a batch of a service's records (src/engine/state/record_batch.h). The last piece commits the batch. Its request id is 0, and it has no events">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="commit" id="2" type="uint64" description="The batch's random id"/>
    <field name="start" id="3" type="uint32" description="Where the piece begins in the batch"/>
    <field name="total" id="4" type="uint32" description="The size of the batch"/>
    <field name="capacityMib" id="5" type="uint32" description="The leader's limit for the service's records"/>
    <field name="service" id="6" type="uint8" description="0: the Auth service; 1: the Coordinator"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="piece" id="9" type="Piece288" description="The last piece is padded with zeros"/>
  </sbe:message>

  <sbe:message name="SessionEvent" id="63" description="Private, unsequenced, for the FIX gateway and history. A message or a change of one durable session">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="stream" id="3" type="uint64" description="Identifies the session from one reset to the next; never reused"/>
    <field name="connection" id="4" type="uint64" description="Never reused; 0: not connected. CLOSED and REFUSED name the connection that they concern"/>
    <field name="number" id="5" type="uint64" description="The outgoing sequence number; 0: the event is not a message"/>
    <field name="nextIn" id="6" type="uint64" description="After this event"/>
    <field name="nextOut" id="7" type="uint64" description="After this event"/>
    <field name="accountSequence" id="8" type="uint64" description="The account's last privateSequence"/>
    <field name="count" id="9" type="uint32"/>
    <field name="reason" id="10" type="RejectReason"/>
    <field name="kind" id="11" type="SessionEventKind"/>
    <field name="reserved" id="12" type="uint8" description="1: the event is about a sub-account, whose id is appended to the detail as uint64"/>
    <data name="note" id="13" type="varString"/>
    <data name="detail" id="14" type="varString" description="An OrderSummary or a ForcedFill (src/protocol/sessions.h)"/>
  </sbe:message>

  <!-- ============================== timelines ============================== -->
  <sbe:message name="TimelineStep" id="39" description="Since rules 9. Starts a timeline after a loss, or repairs one difference. docs/reference/matching.md lists the fields of each kind">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="timeline" id="2" type="uint64"/>
    <field name="number" id="3" type="uint64"/>
    <field name="expected" id="4" type="uint64"/>
    <field name="lostAfter" id="5" type="int64"/>
    <field name="targetAccount" id="6" type="uint64"/>
    <field name="amount" id="7" type="int64"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="symbol" id="9" type="uint32"/>
    <field name="kind" id="10" type="TimelineStepKind"/>
    <field name="options" id="11" type="uint8"/>
    <field name="cause" id="12" type="uint8"/>
    <data name="peer" id="13" type="varString"/>
  </sbe:message>
  <sbe:message name="TimelineReport" id="66" description="The response to TimelineStep, and the first row of a TIMELINE query: see TimelineState in src/protocol/timeline/timeline.h">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="timeline" id="3" type="uint64"/>
    <field name="lostAfter" id="4" type="int64"/>
    <field name="beganNs" id="5" type="int64"/>
    <field name="lastAction" id="6" type="uint64"/>
    <field name="result" id="7" type="int64"/>
    <field name="closedMarkets" id="8" type="uint32"/>
    <field name="cause" id="9" type="uint8"/>
    <field name="moneyWaits" id="10" type="uint8"/>
    <field name="isHeld" id="11" type="uint8"/>
    <field name="awaitedWitnesses" id="12" type="uint8"/>
  </sbe:message>
  <sbe:message name="TimelineRow" id="79" description="A row of a TIMELINE query. A Query with place as its afterOrderId resumes after this row">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="place" id="3" type="uint64"/>
    <field name="peer" id="4" type="uint64"/>
    <field name="number" id="5" type="uint64"/>
    <field name="detail" id="6" type="uint64"/>
    <field name="targetAccount" id="7" type="uint64"/>
    <field name="amount" id="8" type="int64"/>
    <field name="asset" id="9" type="uint32"/>
    <field name="symbol" id="10" type="uint32"/>
    <field name="kind" id="11" type="TimelineRowKind"/>
    <field name="state" id="12" type="uint8"/>
    <data name="name" id="13" type="varString"/>
  </sbe:message>
</sbe:messageSchema>
