<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The messages of Lockstep's binary protocol. Generate your codecs from this file; docs/protocol.md describes a session.
  tools/checks/client_schema.py writes this file, so do not edit it.

  A message's semanticType names its sender. Set every field that you do not use to 0, which means "none" or "not given". Units:
    price          ticks: units of 10^-priceScale of the symbol
    quantity       lots: units of 10^-quantityScale of the symbol
    amount         the asset's smallest unit: 10^-scale of the asset
    *Ns            nanoseconds since 1970-01-01 UTC
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="lockstep.sbe.v2" id="7001" version="2" semanticVersion="2.0" description="Lockstep commands, events and session messages" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader" description="Template identifiers and length of the message root">
      <type name="blockLength" primitiveType="uint16" />
      <type name="templateId" primitiveType="uint16" />
      <type name="schemaId" primitiveType="uint16" />
      <type name="version" primitiveType="uint16" />
    </composite>
    <composite name="groupSizeEncoding" description="Repeating group dimensions">
      <type name="blockLength" primitiveType="uint16" />
      <type name="numInGroup" primitiveType="uint16" />
    </composite>
    <composite name="varString" description="ASCII text of at most 254 bytes">
      <type name="length" primitiveType="uint8" maxValue="254" />
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="ASCII" />
    </composite>
    <composite name="CommandHeader" description="48 bytes. Starts every command. The client sets the request id and leaves the rest 0 for the gateway to fill in. flags = 1 marks a sequenced request: requestIdLow is its number in the series requestIdHigh">
      <type name="originNode" primitiveType="uint16" />
      <type name="flags" primitiveType="uint16" />
      <type name="reserved" primitiveType="uint32" description="If the command is about a sub-account, its owner's main account" />
      <type name="originSession" primitiveType="uint64" />
      <type name="requestIdHigh" primitiveType="uint64" />
      <type name="requestIdLow" primitiveType="uint64" />
      <type name="account" primitiveType="uint64" />
      <type name="gatewayReceivedNs" primitiveType="int64" />
    </composite>
    <composite name="EventHeader" description="48 bytes. Starts every event">
      <type name="position" primitiveType="int64" />
      <type name="timestampNs" primitiveType="int64" />
      <type name="account" primitiveType="uint64" />
      <type name="symbolSequence" primitiveType="uint64" />
      <type name="symbol" primitiveType="uint32" />
      <type name="eventIndex" primitiveType="uint32" />
      <type name="commandIndex" primitiveType="uint16" maxValue="65535" description="65535: no command of this log entry caused the event" />
      <type name="flags" primitiveType="uint16" description="1: the last event of its command. 4: the HoldingUpdate of a takeover or deleveraging" />
      <type name="reserved" primitiveType="uint32" />
    </composite>
    <composite name="ReplyHeader" description="64 bytes. Follows EventHeader in private events: the event's sequence number, the request that caused it, and its timestamps">
      <type name="privateSequence" primitiveType="uint64" />
      <type name="originSession" primitiveType="uint64" />
      <type name="requestIdHigh" primitiveType="uint64" />
      <type name="requestIdLow" primitiveType="uint64" />
      <type name="receivedNs" primitiveType="int64" />
      <type name="matchedNs" primitiveType="int64" />
      <type name="sentNs" primitiveType="int64" />
      <type name="originNode" primitiveType="uint16" />
      <type name="reserved16" primitiveType="uint16" />
      <type name="reserved32" primitiveType="uint32" />
    </composite>
    <composite name="ListedOrder" description="40 bytes. One order in a PlaceOrderList, with the fields and attributes of NewOrder. orderType 0 means that the order is absent">
      <type name="price" primitiveType="int64" />
      <type name="quantity" primitiveType="int64" />
      <type name="stopPrice" primitiveType="int64" />
      <type name="displayQuantity" primitiveType="int64" />
      <type name="trailingDelta" primitiveType="uint32" />
      <ref name="side" type="Side" />
      <ref name="orderType" type="OrderType" />
      <ref name="timeInForce" type="TimeInForce" />
      <ref name="selfTradePrevention" type="SelfTradePrevention" />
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
    <enum name="AccountStatus" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="ACTIVE">1</validValue>
      <validValue name="DISABLED">2</validValue>
    </enum>
    <enum name="AccountTerm" encodingType="uint8" description="The setting that SetAccountTerms changes. NO_FEES removes the account's custom fees. FUTURES_FEES and NO_FUTURES_FEES need rules 9">
      <validValue name="NONE">0</validValue>
      <validValue name="FEES">1</validValue>
      <validValue name="NO_FEES">2</validValue>
      <validValue name="TRADE_GROUP">3</validValue>
      <validValue name="FUTURES_FEES">4</validValue>
      <validValue name="NO_FUTURES_FEES">5</validValue>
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
    <enum name="SymbolRole" encodingType="uint8" description="A cluster's role for a symbol, according to its own log">
      <validValue name="NONE">0</validValue>
      <validValue name="OPEN">1</validValue>
      <validValue name="FROZEN">2</validValue>
      <validValue name="COMING">3</validValue>
      <validValue name="AWAY">4</validValue>
      <validValue name="LEAVING">5</validValue>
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
    <type name="Challenge32" primitiveType="uint8" length="32" maxValue="255" />
    <type name="Mac32" primitiveType="uint8" length="32" maxValue="255" />
    <type name="Name16" primitiveType="char" length="16" characterEncoding="ASCII" />
    <composite name="SymbolFilters" description="88 bytes. 0 disables a filter">
      <type name="minPrice" primitiveType="int64" />
      <type name="maxPrice" primitiveType="int64" />
      <type name="tickMultiple" primitiveType="int64" />
      <type name="minQuantity" primitiveType="int64" />
      <type name="maxQuantity" primitiveType="int64" />
      <type name="lotMultiple" primitiveType="int64" />
      <type name="minNotional" primitiveType="int64" />
      <type name="maxNotional" primitiveType="int64" />
      <type name="bidMultiplierUpPpm" primitiveType="uint32" />
      <type name="bidMultiplierDownPpm" primitiveType="uint32" />
      <type name="askMultiplierUpPpm" primitiveType="uint32" />
      <type name="askMultiplierDownPpm" primitiveType="uint32" />
      <type name="maxOpenOrders" primitiveType="uint32" />
      <type name="priceRangePpm" primitiveType="uint32" />
    </composite>
    <composite name="varBytes" description="At most 254 bytes">
      <type name="length" primitiveType="uint8" maxValue="254" />
      <type name="varData" primitiveType="uint8" length="0" />
    </composite>
    <enum name="PegType" encodingType="uint8" description="The side of the book that gives an order its price. PRIMARY: the order's own side. MARKET: the opposite side">
      <validValue name="NONE">0</validValue>
      <validValue name="PRIMARY">1</validValue>
      <validValue name="MARKET">2</validValue>
    </enum>
    <enum name="CancelRestriction" encodingType="uint8" description="The status that an order must have to be cancelled">
      <validValue name="NONE">0</validValue>
      <validValue name="ONLY_NEW">1</validValue>
      <validValue name="ONLY_PARTIALLY_FILLED">2</validValue>
    </enum>
    <enum name="OrderGroup" encodingType="uint16" description="Selects orders of a perpetual contract">
      <validValue name="ALL">0</validValue>
      <validValue name="REGULAR">1</validValue>
      <validValue name="CONDITIONAL">2</validValue>
    </enum>
    <enum name="QueryKind" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="ORDER">1</validValue>
      <validValue name="OPEN_ORDERS">2</validValue>
      <validValue name="BALANCES">3</validValue>
      <validValue name="REFERENCE">4</validValue>
      <validValue name="ACCOUNT">5</validValue>
      <validValue name="TRANSFERS">6</validValue>
      <validValue name="HOLDINGS">10</validValue>
    </enum>
  </types>
  <sbe:message name="NewOrder" id="1" description="Places an order. MARKET requires exactly one of quantity and quoteQuantity; the other types require quantity. The types with LIMIT in their name require a price or a peg" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="price" id="2" type="int64" />
    <field name="quantity" id="3" type="int64" />
    <field name="quoteQuantity" id="4" type="int64" />
    <field name="symbol" id="5" type="uint32" />
    <field name="side" id="6" type="Side" />
    <field name="orderType" id="7" type="OrderType" />
    <field name="timeInForce" id="8" type="TimeInForce" />
    <field name="selfTradePrevention" id="9" type="SelfTradePrevention" />
    <field name="stopPrice" id="101" type="int64" description="The trigger price of a STOP_LOSS or TAKE_PROFIT type, or the activation price of a trailing stop" sinceVersion="2" />
    <field name="displayQuantity" id="102" type="int64" description="Makes an iceberg: the most that the book shows at a time" sinceVersion="2" />
    <field name="expireTimeSeconds" id="103" type="int64" description="Contracts: makes a GTC order good till this Unix time (GTD)" sinceVersion="2" />
    <field name="strategyId" id="104" type="int64" description="Spot: the client's own label, like strategyType" sinceVersion="2" />
    <field name="strategyType" id="105" type="int64" sinceVersion="2" />
    <field name="trailingDelta" id="106" type="uint32" description="Makes a STOP_LOSS or TAKE_PROFIT type a trailing stop. In basis points" sinceVersion="2" />
    <field name="pegType" id="107" type="PegType" sinceVersion="2" />
    <field name="pegOffset" id="108" type="uint8" description="Price levels away from the best price, at most 100" sinceVersion="2" />
    <field name="holdingSide" id="109" type="HoldingSide" description="Contracts: the position side" sinceVersion="2" />
    <field name="reduceOnly" id="110" type="uint8" description="Contracts: 1 if the order may only reduce the position" sinceVersion="2" />
    <field name="triggerOnMark" id="111" type="uint8" description="Contracts: 1 if the mark price triggers the order, and not the last price" sinceVersion="2" />
    <field name="postOnly" id="112" type="uint8" description="Contracts: 1 if a conditional order triggers as a LIMIT_MAKER" sinceVersion="2" />
    <field name="priceProtect" id="113" type="uint8" description="Contracts: 1 if a conditional order expires when it triggers far from the mark price" sinceVersion="2" />
    <field name="endsWithPosition" id="114" type="uint8" description="Contracts: 1 if a conditional order is cancelled once there is nothing left to reduce" sinceVersion="2" />
    <data name="clientOrderId" id="10" type="varString" />
  </sbe:message>
  <sbe:message name="CancelOrder" id="2" description="Cancels the order identified by orderId, origClientOrderId or both. If both are set, they must match" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="orderId" id="2" type="uint64" />
    <field name="symbol" id="3" type="uint32" />
    <field name="restriction" id="4" type="CancelRestriction" />
    <data name="origClientOrderId" id="5" type="varString" />
    <data name="clientOrderId" id="6" type="varString" />
  </sbe:message>
  <sbe:message name="CancelAll" id="3" description="Cancels all of the account's open orders on the symbol, or on every symbol if symbol is 0. side selects only buy or only sell orders; NONE selects both" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="symbol" id="2" type="uint32" />
    <field name="reason" id="3" type="EndReason" />
    <field name="side" id="4" type="Side" />
    <field name="orderGroup" id="5" type="OrderGroup" />
  </sbe:message>
  <sbe:message name="CancelAllAfter" id="9" description="Cancels all of the account's open orders after countdownMs, unless another CancelAllAfter arrives first. 0 stops the countdown" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="countdownMs" id="2" type="uint32" />
    <field name="symbol" id="3" type="uint32" description="A contract with its own countdown, since rules 8; 0: all symbols" />
  </sbe:message>
  <sbe:message name="AmendOrder" id="4" description="Reduces an order's total quantity. The order keeps its id and its queue position" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="orderId" id="2" type="uint64" />
    <field name="newQuantity" id="3" type="int64" />
    <field name="symbol" id="4" type="uint32" />
    <field name="reserved" id="5" type="uint32" />
    <data name="origClientOrderId" id="6" type="varString" />
    <data name="clientOrderId" id="7" type="varString" />
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="5" description="Changes an order's price, its total quantity, or both; 0 leaves a value unchanged. The order keeps its id, loses its queue position, and may trade immediately" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="orderId" id="2" type="uint64" />
    <field name="newPrice" id="3" type="int64" />
    <field name="newQuantity" id="4" type="int64" />
    <field name="symbol" id="5" type="uint32" />
    <field name="pegType" id="8" type="PegType" description="Contracts: with newPrice 0, pegType and pegOffset name the book level that gives the new price" />
    <field name="side" id="9" type="Side" description="Contracts, since rules 8: the side that the order must have; NONE: any" />
    <field name="reduceOnly" id="10" type="uint8" description="Contracts, since rules 8: if not 0, the order must be a reducing one" />
    <field name="pegOffset" id="6" type="uint8" />
    <data name="origClientOrderId" id="7" type="varString" />
    <data name="clientOrderId" id="11" type="varString" description="The order's new client order id, or empty. With it, an order that only shrinks keeps its queue position" />
  </sbe:message>
  <sbe:message name="CancelReplace" id="6" description="Cancels one order and places another, in a single command" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="cancelOrderId" id="2" type="uint64" />
    <field name="price" id="3" type="int64" />
    <field name="quantity" id="4" type="int64" />
    <field name="quoteQuantity" id="5" type="int64" />
    <field name="symbol" id="6" type="uint32" />
    <field name="side" id="7" type="Side" />
    <field name="orderType" id="8" type="OrderType" />
    <field name="timeInForce" id="9" type="TimeInForce" />
    <field name="selfTradePrevention" id="10" type="SelfTradePrevention" />
    <field name="mode" id="11" type="CancelReplaceMode" />
    <field name="restriction" id="12" type="CancelRestriction" />
    <field name="reserved16" id="13" type="uint16" />
    <field name="reserved32" id="14" type="uint32" />
    <field name="stopPrice" id="101" type="int64" description="The trigger price of a STOP_LOSS or TAKE_PROFIT type, or the activation price of a trailing stop" sinceVersion="2" />
    <field name="displayQuantity" id="102" type="int64" description="Makes an iceberg: the most that the book shows at a time" sinceVersion="2" />
    <field name="expireTimeSeconds" id="103" type="int64" description="Contracts: makes a GTC order good till this Unix time (GTD)" sinceVersion="2" />
    <field name="strategyId" id="104" type="int64" description="Spot: the client's own label, like strategyType" sinceVersion="2" />
    <field name="strategyType" id="105" type="int64" sinceVersion="2" />
    <field name="trailingDelta" id="106" type="uint32" description="Makes a STOP_LOSS or TAKE_PROFIT type a trailing stop. In basis points" sinceVersion="2" />
    <field name="pegType" id="107" type="PegType" sinceVersion="2" />
    <field name="pegOffset" id="108" type="uint8" description="Price levels away from the best price, at most 100" sinceVersion="2" />
    <field name="holdingSide" id="109" type="HoldingSide" description="Contracts: the position side" sinceVersion="2" />
    <field name="reduceOnly" id="110" type="uint8" description="Contracts: 1 if the order may only reduce the position" sinceVersion="2" />
    <field name="triggerOnMark" id="111" type="uint8" description="Contracts: 1 if the mark price triggers the order, and not the last price" sinceVersion="2" />
    <field name="postOnly" id="112" type="uint8" description="Contracts: 1 if a conditional order triggers as a LIMIT_MAKER" sinceVersion="2" />
    <field name="priceProtect" id="113" type="uint8" description="Contracts: 1 if a conditional order expires when it triggers far from the mark price" sinceVersion="2" />
    <field name="endsWithPosition" id="114" type="uint8" description="Contracts: 1 if a conditional order is cancelled once there is nothing left to reduce" sinceVersion="2" />
    <data name="cancelClientOrderId" id="15" type="varString" />
    <data name="clientOrderId" id="16" type="varString" />
  </sbe:message>
  <sbe:message name="PlaceOrderList" id="7" description="Places an order list. The legs first (the stop) and second have the same side and quantity, and each expires when the other trades or triggers. If there is a working order, the legs are pending until it is filled" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="working" id="2" type="ListedOrder" />
    <field name="first" id="3" type="ListedOrder" />
    <field name="second" id="4" type="ListedOrder" />
    <field name="symbol" id="5" type="uint32" />
    <field name="workingPegType" id="101" type="PegType" sinceVersion="2" />
    <field name="workingPegOffset" id="102" type="uint8" sinceVersion="2" />
    <field name="firstPegType" id="103" type="PegType" sinceVersion="2" />
    <field name="firstPegOffset" id="104" type="uint8" sinceVersion="2" />
    <field name="secondPegType" id="105" type="PegType" sinceVersion="2" />
    <field name="secondPegOffset" id="106" type="uint8" sinceVersion="2" />
    <field name="workingStrategyId" id="107" type="int64" sinceVersion="2" />
    <field name="workingStrategyType" id="108" type="int64" sinceVersion="2" />
    <field name="firstStrategyId" id="109" type="int64" sinceVersion="2" />
    <field name="firstStrategyType" id="110" type="int64" sinceVersion="2" />
    <field name="secondStrategyId" id="111" type="int64" sinceVersion="2" />
    <field name="secondStrategyType" id="112" type="int64" sinceVersion="2" />
    <data name="listClientOrderId" id="7" type="varString" />
    <data name="workingClientOrderId" id="8" type="varString" />
    <data name="firstClientOrderId" id="9" type="varString" />
    <data name="secondClientOrderId" id="10" type="varString" />
  </sbe:message>
  <sbe:message name="CancelOrderList" id="8" description="Cancels all orders in the list identified by orderListId, origListClientOrderId or both. If both are set, they must match" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="orderListId" id="2" type="uint64" />
    <field name="symbol" id="3" type="uint32" />
    <field name="reserved" id="4" type="uint32" />
    <data name="origListClientOrderId" id="5" type="varString" />
    <data name="clientOrderId" id="6" type="varString" />
  </sbe:message>
  <sbe:message name="CreateAsset" id="10" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="asset" id="2" type="uint32" />
    <field name="scale" id="3" type="uint8" />
    <field name="reserved8" id="4" type="uint8" />
    <field name="reserved16" id="5" type="uint16" />
    <field name="name" id="6" type="Name16" />
  </sbe:message>
  <sbe:message name="CreateSymbol" id="11" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="symbol" id="2" type="uint32" />
    <field name="baseAsset" id="3" type="uint32" />
    <field name="quoteAsset" id="4" type="uint32" />
    <field name="makerFeePpm" id="5" type="int32" />
    <field name="takerFeePpm" id="6" type="int32" />
    <field name="priceScale" id="7" type="uint8" />
    <field name="quantityScale" id="8" type="uint8" />
    <field name="status" id="9" type="TradingStatus" />
    <field name="reserved8" id="10" type="uint8" />
    <field name="filters" id="11" type="SymbolFilters" />
    <field name="name" id="12" type="Name16" />
    <field name="maxPosition" id="101" type="int64" description="An account's balance plus its open buy orders, in lots. This limit and the next three apply to each account; 0: no limit" sinceVersion="2" />
    <field name="maxTriggerOrders" id="102" type="uint32" sinceVersion="2" />
    <field name="maxIcebergs" id="103" type="uint32" sinceVersion="2" />
    <field name="maxOrderLists" id="104" type="uint32" sinceVersion="2" />
  </sbe:message>
  <sbe:message name="SetSymbolStatus" id="12" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="symbol" id="2" type="uint32" />
    <field name="status" id="3" type="TradingStatus" />
    <field name="reserved8" id="4" type="uint8" />
    <field name="reserved16" id="5" type="uint16" />
  </sbe:message>
  <sbe:message name="SetSymbolRules" id="13" description="Replaces all filters and fees" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="symbol" id="2" type="uint32" />
    <field name="makerFeePpm" id="3" type="int32" />
    <field name="takerFeePpm" id="4" type="int32" />
    <field name="reserved" id="5" type="uint32" />
    <field name="filters" id="6" type="SymbolFilters" />
    <field name="maxPosition" id="101" type="int64" description="An account's balance plus its open buy orders, in lots. This limit and the next three apply to each account; 0: no limit" sinceVersion="2" />
    <field name="maxTriggerOrders" id="102" type="uint32" sinceVersion="2" />
    <field name="maxIcebergs" id="103" type="uint32" sinceVersion="2" />
    <field name="maxOrderLists" id="104" type="uint32" sinceVersion="2" />
  </sbe:message>
  <sbe:message name="CreateAccount" id="14" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="newAccount" id="2" type="uint64" />
  </sbe:message>
  <sbe:message name="SetAccountStatus" id="15" description="A DISABLED account cannot place orders, but can still cancel them" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="targetAccount" id="2" type="uint64" />
    <field name="status" id="3" type="AccountStatus" />
    <field name="reserved8" id="4" type="uint8" />
    <field name="reserved16" id="5" type="uint16" />
    <field name="reserved32" id="6" type="uint32" />
  </sbe:message>
  <sbe:message name="Deposit" id="16" description="Credits an account. A deposit is identified by (source, number), and a source's numbers must increase. A number that is not above the last one is never applied" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="targetAccount" id="2" type="uint64" />
    <field name="amount" id="3" type="int64" />
    <field name="source" id="4" type="uint64" />
    <field name="number" id="5" type="uint64" />
    <field name="asset" id="6" type="uint32" />
    <field name="reserved" id="7" type="uint32" />
  </sbe:message>
  <sbe:message name="Withdraw" id="17" description="Debits an account, and is numbered like a Deposit. If the free balance is too low, the command is rejected and its number is not consumed" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="targetAccount" id="2" type="uint64" />
    <field name="amount" id="3" type="int64" />
    <field name="source" id="4" type="uint64" />
    <field name="number" id="5" type="uint64" />
    <field name="asset" id="6" type="uint32" />
    <field name="reserved" id="7" type="uint32" />
  </sbe:message>
  <sbe:message name="SetFeeTier" id="18" description="Sets the fees for accounts that have traded this volume in the previous 30 days. Changing the asset removes all other tiers and resets all volumes" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="volume" id="2" type="int64" description="In whole units of the asset. 0 removes the tier" />
    <field name="makerFeePpm" id="3" type="int32" />
    <field name="takerFeePpm" id="4" type="int32" />
    <field name="asset" id="5" type="uint32" />
    <field name="tier" id="6" type="uint8" description="1 to 9. An account gets the highest tier that it reaches" />
    <field name="reserved8" id="7" type="uint8" />
    <field name="reserved16" id="8" type="uint16" />
  </sbe:message>
  <sbe:message name="SetAccountTerms" id="19" description="Changes one setting in an account's profile" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="targetAccount" id="2" type="uint64" />
    <field name="makerFeePpm" id="3" type="int32" />
    <field name="takerFeePpm" id="4" type="int32" />
    <field name="tradeGroup" id="5" type="uint32" description="Self-trade prevention treats accounts in the same group as one account. 0: no group" />
    <field name="term" id="6" type="AccountTerm" />
    <field name="reserved8" id="7" type="uint8" />
    <field name="reserved16" id="8" type="uint16" />
  </sbe:message>
  <sbe:message name="ExecutionReport" id="40" description="Private. An update to one order, with the account's resulting balances in the symbol's two assets" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="orderId" id="3" type="uint64" />
    <field name="executionId" id="4" type="uint64" />
    <field name="tradeId" id="5" type="uint64" />
    <field name="counterOrderId" id="6" type="uint64" />
    <field name="price" id="7" type="int64" />
    <field name="quantity" id="8" type="int64" />
    <field name="quoteQuantity" id="9" type="int64" />
    <field name="leavesQuantity" id="10" type="int64" />
    <field name="cumulativeQuantity" id="11" type="int64" />
    <field name="cumulativeQuote" id="12" type="int64" />
    <field name="preventedQuantity" id="13" type="int64" />
    <field name="lastPrice" id="14" type="int64" />
    <field name="lastQuantity" id="15" type="int64" />
    <field name="lastQuote" id="16" type="int64" />
    <field name="fee" id="17" type="int64" />
    <field name="baseFree" id="18" type="int64" />
    <field name="baseLocked" id="19" type="int64" />
    <field name="quoteFree" id="20" type="int64" />
    <field name="quoteLocked" id="21" type="int64" />
    <field name="createdNs" id="22" type="int64" />
    <field name="feeAsset" id="23" type="uint32" />
    <field name="execType" id="24" type="ExecType" />
    <field name="orderStatus" id="25" type="OrderStatus" />
    <field name="side" id="26" type="Side" />
    <field name="orderType" id="27" type="OrderType" />
    <field name="timeInForce" id="28" type="TimeInForce" />
    <field name="selfTradePrevention" id="29" type="SelfTradePrevention" />
    <field name="liquidity" id="30" type="Liquidity" />
    <field name="endReason" id="31" type="EndReason" />
    <field name="tradeGroup" id="32" type="uint32" description="Set for a prevented match between two accounts; otherwise 0" />
    <field name="stopPrice" id="101" type="int64" description="The trigger price of a STOP_LOSS or TAKE_PROFIT type, or the activation price of a trailing stop" sinceVersion="2" />
    <field name="displayQuantity" id="102" type="int64" description="Makes an iceberg: the most that the book shows at a time" sinceVersion="2" />
    <field name="expireTimeSeconds" id="103" type="int64" description="Contracts: makes a GTC order good till this Unix time (GTD)" sinceVersion="2" />
    <field name="strategyId" id="104" type="int64" description="Spot: the client's own label, like strategyType" sinceVersion="2" />
    <field name="strategyType" id="105" type="int64" sinceVersion="2" />
    <field name="trailingDelta" id="106" type="uint32" description="Makes a STOP_LOSS or TAKE_PROFIT type a trailing stop. In basis points" sinceVersion="2" />
    <field name="pegType" id="107" type="PegType" sinceVersion="2" />
    <field name="pegOffset" id="108" type="uint8" description="Price levels away from the best price, at most 100" sinceVersion="2" />
    <field name="holdingSide" id="109" type="HoldingSide" description="Contracts: the position side" sinceVersion="2" />
    <field name="reduceOnly" id="110" type="uint8" description="Contracts: 1 if the order may only reduce the position" sinceVersion="2" />
    <field name="triggerOnMark" id="111" type="uint8" description="Contracts: 1 if the mark price triggers the order, and not the last price" sinceVersion="2" />
    <field name="postOnly" id="112" type="uint8" description="Contracts: 1 if a conditional order triggers as a LIMIT_MAKER" sinceVersion="2" />
    <field name="priceProtect" id="113" type="uint8" description="Contracts: 1 if a conditional order expires when it triggers far from the mark price" sinceVersion="2" />
    <field name="endsWithPosition" id="114" type="uint8" description="Contracts: 1 if a conditional order is cancelled once there is nothing left to reduce" sinceVersion="2" />
    <field name="isContract" id="115" type="uint8" sinceVersion="2" />
    <field name="isForced" id="116" type="uint8" description="Contracts: 1 if a liquidation or an insurance fund placed the order" sinceVersion="2" />
    <field name="reserved16" id="117" type="uint16" sinceVersion="2" />
    <field name="orderListId" id="118" type="uint64" sinceVersion="2" />
    <field name="workingNs" id="119" type="int64" description="When a conditional or pending order started working; 0: not yet" sinceVersion="2" />
    <field name="trailingNs" id="120" type="int64" description="When a trailing stop started trailing; 0: not yet" sinceVersion="2" />
    <field name="pegLimitPrice" id="121" type="int64" description="The price in the command of a pegged order" sinceVersion="2" />
    <field name="linkedOrderId" id="122" type="uint64" description="Contracts: links a conditional order and the order that it became, both ways" sinceVersion="2" />
    <field name="profit" id="123" type="int64" description="Contracts: the PnL that this trade realised" sinceVersion="2" />
    <field name="openBuys" id="124" type="int64" description="Contracts: the notional of the account's resting buy orders that may open a position, without the incoming order" sinceVersion="2" />
    <field name="openSells" id="125" type="int64" sinceVersion="2" />
    <data name="clientOrderId" id="33" type="varString" />
    <data name="requestClientOrderId" id="34" type="varString" />
  </sbe:message>
  <sbe:message name="Reject" id="41" description="Private, unsequenced, sent only to the requesting session. The command, or this half of a CancelReplace, changed nothing" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="orderId" id="3" type="uint64" />
    <field name="commandTemplateId" id="4" type="uint16" />
    <field name="reason" id="5" type="RejectReason" />
    <field name="reserved" id="6" type="uint32" />
    <data name="clientOrderId" id="7" type="varString" />
  </sbe:message>
  <sbe:message name="Trade" id="42" description="Public. A trade between a taker order and a maker order" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="tradeId" id="2" type="uint64" />
    <field name="aggregateTradeId" id="3" type="uint64" />
    <field name="takerOrderId" id="4" type="uint64" />
    <field name="makerOrderId" id="5" type="uint64" />
    <field name="price" id="6" type="int64" />
    <field name="quantity" id="7" type="int64" />
    <field name="makerLeavesQuantity" id="8" type="int64" />
    <field name="takerSide" id="9" type="Side" />
    <field name="reserved8" id="10" type="uint8" />
    <field name="reserved16" id="11" type="uint16" />
    <field name="reserved32" id="12" type="uint32" />
  </sbe:message>
  <sbe:message name="BookUpdate" id="43" description="Public. One change to the order-by-order book, other than a trade. quantity and price are the order's open quantity and price after the change" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="orderId" id="2" type="uint64" />
    <field name="price" id="3" type="int64" />
    <field name="quantity" id="4" type="int64" />
    <field name="oldPrice" id="5" type="int64" />
    <field name="oldQuantity" id="6" type="int64" />
    <field name="side" id="7" type="Side" />
    <field name="action" id="8" type="BookAction" />
    <field name="reserved16" id="9" type="uint16" />
    <field name="reserved32" id="10" type="uint32" />
  </sbe:message>
  <sbe:message name="BalanceUpdate" id="44" description="Private. The response to Deposit and Withdraw. change is 0 if the command had already been applied" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="source" id="3" type="uint64" />
    <field name="number" id="4" type="uint64" />
    <field name="change" id="5" type="int64" />
    <field name="free" id="6" type="int64" />
    <field name="locked" id="7" type="int64" />
    <field name="asset" id="8" type="uint32" />
    <field name="alreadyApplied" id="9" type="uint8" />
    <field name="reserved8" id="10" type="uint8" />
    <field name="reserved16" id="11" type="uint16" />
  </sbe:message>
  <sbe:message name="CancelAllReport" id="45" description="Private, unsequenced, sent to the requesting session. The last event of a CancelAll" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="cancelledCount" id="3" type="uint64" />
  </sbe:message>
  <sbe:message name="RequestReplayed" id="46" description="Private, unsequenced, sent to the requesting session. The original result of a request whose id was already executed" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="firstPosition" id="3" type="int64" />
    <field name="orderId" id="4" type="uint64" />
    <field name="cumulativeQuantity" id="5" type="int64" />
    <field name="cumulativeQuote" id="6" type="int64" />
    <field name="firstCommandIndex" id="7" type="uint16" />
    <field name="commandTemplateId" id="8" type="uint16" />
    <field name="reason" id="9" type="RejectReason" />
    <field name="orderStatus" id="10" type="OrderStatus" />
    <field name="cancelReason" id="11" type="uint8" description="For a CancelReplace, the RejectReason for which the old order was not cancelled. 0: the order was cancelled, or no cancel was attempted" />
  </sbe:message>
  <sbe:message name="AssetDefinition" id="47" description="Public. The response to CreateAsset and RenameAsset; also sent as reference data" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="asset" id="3" type="uint32" />
    <field name="scale" id="4" type="uint8" />
    <field name="isFormerName" id="5" type="uint8" description="Since rules 9, 1 marks a former name. Reference data has these directly before the asset's current definition" />
    <field name="reserved16" id="6" type="uint16" />
    <field name="name" id="7" type="Name16" />
  </sbe:message>
  <sbe:message name="SymbolDefinition" id="48" description="Public. The response to CreateSymbol, SetSymbolStatus, SetSymbolRules and DelistSymbol; also sent as reference data" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="symbol" id="3" type="uint32" />
    <field name="baseAsset" id="4" type="uint32" />
    <field name="quoteAsset" id="5" type="uint32" />
    <field name="makerFeePpm" id="6" type="int32" />
    <field name="takerFeePpm" id="7" type="int32" />
    <field name="priceScale" id="8" type="uint8" />
    <field name="quantityScale" id="9" type="uint8" />
    <field name="status" id="10" type="TradingStatus" />
    <field name="reserved8" id="11" type="uint8" />
    <field name="filters" id="12" type="SymbolFilters" />
    <field name="name" id="13" type="Name16" />
    <field name="delistNs" id="101" type="int64" description="When the symbol is delisted; 0: never" sinceVersion="2" />
    <field name="maxPosition" id="102" type="int64" description="An account's balance plus its open buy orders, in lots. This limit and the next three apply to each account; 0: no limit" sinceVersion="2" />
    <field name="maxTriggerOrders" id="103" type="uint32" sinceVersion="2" />
    <field name="maxIcebergs" id="104" type="uint32" sinceVersion="2" />
    <field name="maxOrderLists" id="105" type="uint32" sinceVersion="2" />
    <data name="limits" id="14" type="varBytes" description="Skip it. Only the UDP feed fills it, for receivers of version 1" />
  </sbe:message>
  <sbe:message name="AccountDefinition" id="49" description="Private, unsequenced. The response to CreateAccount and SetAccountStatus" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="targetAccount" id="3" type="uint64" />
    <field name="status" id="4" type="AccountStatus" />
    <field name="reserved8" id="5" type="uint8" />
    <field name="reserved16" id="6" type="uint16" />
    <field name="reserved32" id="7" type="uint32" />
  </sbe:message>
  <sbe:message name="FeeTier" id="56" description="Public. The response to SetFeeTier; also sent as reference data" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="volume" id="3" type="int64" />
    <field name="makerFeePpm" id="4" type="int32" />
    <field name="takerFeePpm" id="5" type="int32" />
    <field name="asset" id="6" type="uint32" />
    <field name="tier" id="7" type="uint8" />
    <field name="reserved8" id="8" type="uint8" />
    <field name="reserved16" id="9" type="uint16" />
  </sbe:message>
  <sbe:message name="AccountTerms" id="57" description="Private, unsequenced. The account's profile: the response to SetAccountTerms, and part of the response to a BALANCES query" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="targetAccount" id="3" type="uint64" />
    <field name="volume" id="4" type="int64" description="The account's volume in the previous 30 days, in whole units" />
    <field name="makerFeePpm" id="5" type="int32" description="The tier's fee, or the account's custom fee" />
    <field name="takerFeePpm" id="6" type="int32" />
    <field name="tradeGroup" id="7" type="uint32" />
    <field name="tier" id="8" type="uint8" />
    <field name="hasOwnFees" id="9" type="uint8" />
    <field name="reserved16" id="10" type="uint16" />
    <field name="futuresMakerFeePpm" id="101" type="int32" sinceVersion="2" />
    <field name="futuresTakerFeePpm" id="102" type="int32" sinceVersion="2" />
    <field name="hasOwnFuturesFees" id="103" type="uint8" description="0: the contracts' own fees apply" sinceVersion="2" />
  </sbe:message>
  <sbe:message name="Query" id="70" description="Reads the account's orders or balances, or reference data, from the applied state. Queries are not logged. Kind ORDER returns one ExecutionReport STATUS; OPEN_ORDERS returns up to maxRows of them, with order ids above afterOrderId; BALANCES returns one BalanceRow per asset held; REFERENCE returns the asset and symbol definitions; ACCOUNT returns one AccountDefinition. QueryEnd follows" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="orderId" id="2" type="uint64" />
    <field name="afterOrderId" id="3" type="uint64" />
    <field name="symbol" id="4" type="uint32" />
    <field name="maxRows" id="5" type="uint32" />
    <field name="kind" id="6" type="QueryKind" />
    <field name="reserved8" id="7" type="uint8" />
    <field name="reserved16" id="8" type="uint16" />
    <field name="reserved32" id="9" type="uint32" />
    <data name="origClientOrderId" id="10" type="varString" />
  </sbe:message>
  <sbe:message name="BalanceRow" id="71" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="free" id="3" type="int64" />
    <field name="locked" id="4" type="int64" />
    <field name="asset" id="5" type="uint32" />
    <field name="reserved" id="6" type="uint32" />
  </sbe:message>
  <sbe:message name="QueryEnd" id="72" description="Ends the response to a Query. privateSequence is the account's latest sequence number at that moment" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="rows" id="3" type="uint32" />
    <field name="more" id="4" type="uint8" />
    <field name="kind" id="5" type="uint8" />
    <field name="reason" id="6" type="RejectReason" />
    <field name="digest" id="7" type="uint64" description="Digest of the whole state at header.position, for kind REFERENCE; 0 for other kinds" />
  </sbe:message>
  <sbe:message name="Challenge" id="80" description="The server sends this message as soon as a client connects" semanticType="server">
    <field name="serverTimeNs" id="1" type="int64" />
    <field name="heartbeatIntervalMs" id="2" type="uint32" />
    <field name="maxMessageBytes" id="3" type="uint32" />
    <field name="challenge" id="4" type="Challenge32" />
  </sbe:message>
  <sbe:message name="Logon" id="81" description="mac = HMAC-SHA256(apiSecret, the challenge bytes followed by timestampNs as 8 little-endian bytes). For an Ed25519 key, mac is 0 and signature covers the same bytes" semanticType="client">
    <field name="timestampNs" id="1" type="int64" />
    <field name="lastPrivateSequence" id="2" type="uint64" />
    <field name="cancelOnDisconnect" id="3" type="uint8" description="What the end of the connection cancels. 0: nothing; 1: all orders of the account; 2: the orders that the connection has placed, since rules 9" />
    <field name="resend" id="4" type="uint8" description="1: resend the events after lastPrivateSequence" />
    <field name="countsRequests" id="5" type="uint8" description="1: this session's commands with flag 1 in their CommandHeader are sequenced requests" />
    <field name="reserved8" id="10" type="uint8" />
    <field name="reserved32" id="6" type="uint32" />
    <field name="mac" id="7" type="Mac32" />
    <data name="apiKey" id="8" type="varString" />
    <data name="signature" id="9" type="varBytes" description="A 64-byte Ed25519 signature (RFC 8032), or empty" />
  </sbe:message>
  <sbe:message name="LogonAck" id="82" semanticType="server">
    <field name="account" id="1" type="uint64" />
    <field name="session" id="2" type="uint64" />
    <field name="privateSequence" id="3" type="uint64" />
    <field name="permissions" id="4" type="uint32" />
    <field name="heartbeatIntervalMs" id="5" type="uint32" />
  </sbe:message>
  <sbe:message name="SessionReject" id="83" description="The gateway has rejected one message or, if closing = 1, is closing the connection" semanticType="server">
    <field name="requestIdHigh" id="1" type="uint64" />
    <field name="requestIdLow" id="2" type="uint64" />
    <field name="sessionError" id="3" type="SessionError" />
    <field name="templateId" id="4" type="uint16" />
    <field name="closing" id="5" type="uint8" />
    <field name="reserved8" id="6" type="uint8" />
    <field name="reserved16" id="7" type="uint16" />
    <field name="retryAfterMs" id="8" type="uint32" />
    <field name="reserved32" id="9" type="uint32" />
    <data name="text" id="10" type="varString" />
  </sbe:message>
  <sbe:message name="Heartbeat" id="84" description="Each side sends a Heartbeat after heartbeatIntervalMs of silence. echo = 1 requests a reply" semanticType="both">
    <field name="sentNs" id="1" type="int64" />
    <field name="echo" id="2" type="uint8" />
    <field name="reserved8" id="3" type="uint8" />
    <field name="reserved16" id="4" type="uint16" />
    <field name="reserved32" id="5" type="uint32" />
  </sbe:message>
  <sbe:message name="Logout" id="85" description="The client ends the session. With cancelOnDisconnect, the account's orders are cancelled" semanticType="client">
    <field name="reserved" id="1" type="uint64" />
  </sbe:message>
  <sbe:message name="ResendRequest" id="86" description="Requests the private events with fromSequence &lt;= sequence number &lt;= toSequence (0: up to the latest)" semanticType="client">
    <field name="fromSequence" id="1" type="uint64" />
    <field name="toSequence" id="2" type="uint64" />
  </sbe:message>
  <sbe:message name="ResendEnd" id="87" description="Ends a resend. If firstAvailable is above fromSequence, the events in between are gone; query orders and balances instead" semanticType="server">
    <field name="fromSequence" id="1" type="uint64" />
    <field name="toSequence" id="2" type="uint64" />
    <field name="firstAvailable" id="3" type="uint64" />
    <field name="sentCount" id="4" type="uint64" />
  </sbe:message>
  <sbe:message name="Redirect" id="88" description="This node cannot serve the command or query, which had no effect. Resend it with the same request id to the node named here. If cluster is set, that cluster trades the symbol" semanticType="server">
    <field name="requestIdHigh" id="1" type="uint64" />
    <field name="requestIdLow" id="2" type="uint64" />
    <field name="term" id="3" type="int64" description="The latest leadership term that this node knows, or 0" />
    <field name="leader" id="4" type="int32" description="The leader's member id. -1: no leader is known; retry on any node after retryAfterMs" />
    <field name="retryAfterMs" id="5" type="uint32" />
    <field name="restPort" id="6" type="uint16" />
    <field name="sbePort" id="7" type="uint16" />
    <field name="templateId" id="8" type="uint16" description="Template id of the message that was not served" />
    <field name="reserved16" id="9" type="uint16" />
    <field name="epoch" id="11" type="uint64" description="If cluster is set, the epoch of the partition map that assigns the symbol to it. A client with an older map should fetch the new one from the Coordinator" />
    <data name="host" id="10" type="varString" />
    <data name="cluster" id="12" type="varString" description="Empty for the node's own cluster, in which case leader is one of its members" />
    <data name="nodes" id="13" type="varString" description="If cluster is set, the binary endpoints of its nodes as host:port, separated by spaces" />
  </sbe:message>
  <sbe:message name="NewLeaderEvent" id="89" description="Sent to every logged-on session when another node becomes the leader, and before a leader steps down. leader is -1 if there is no leader yet, and host is empty if the address is unknown" semanticType="server">
    <field name="term" id="1" type="int64" description="The latest leadership term that this node knows. The new leader's term may be later" />
    <field name="leader" id="2" type="int32" />
    <field name="restPort" id="3" type="uint16" />
    <field name="sbePort" id="4" type="uint16" />
    <data name="host" id="5" type="varString" />
  </sbe:message>
  <sbe:message name="Subscribe" id="90" description="Subscribes to one symbol's public market data. The response is SubscribeAck, then a snapshot (DepthUpdate for DEPTH, BookSnapshot for ORDERS, StatusUpdate for STATUS, MarkPriceUpdate for MARK_PRICE), then updates without gaps" semanticType="client">
    <field name="requestIdHigh" id="1" type="uint64" />
    <field name="requestIdLow" id="2" type="uint64" />
    <field name="symbol" id="3" type="uint32" />
    <field name="kind" id="4" type="MarketDataKind" />
    <field name="unsubscribe" id="5" type="uint8" />
    <field name="reserved16" id="6" type="uint16" />
  </sbe:message>
  <sbe:message name="SubscribeAck" id="91" semanticType="server">
    <field name="requestIdHigh" id="1" type="uint64" />
    <field name="requestIdLow" id="2" type="uint64" />
    <field name="symbolSequence" id="3" type="uint64" />
    <field name="symbol" id="4" type="uint32" />
    <field name="kind" id="5" type="MarketDataKind" />
    <field name="unsubscribe" id="6" type="uint8" />
    <field name="reserved16" id="7" type="uint16" />
  </sbe:message>
  <sbe:message name="FeedResendRequest" id="92" description="Requests packets of this node's UDP feed. The response is up to 256 packets, then FeedResendEnd" semanticType="client">
    <field name="feedId" id="1" type="uint64" />
    <field name="firstPacket" id="2" type="uint64" />
    <field name="count" id="3" type="uint32" />
    <field name="reserved32" id="4" type="uint32" />
  </sbe:message>
  <sbe:message name="FeedResendEnd" id="93" description="Ends the response to a FeedResendRequest. If feedId differs from the request's, or firstAvailable is above firstPacket, the packets are gone" semanticType="server">
    <field name="feedId" id="1" type="uint64" description="The feed that this node sends now" />
    <field name="firstPacket" id="2" type="uint64" />
    <field name="firstAvailable" id="3" type="uint64" />
    <field name="sentCount" id="4" type="uint32" />
    <field name="reserved32" id="5" type="uint32" />
  </sbe:message>
  <sbe:message name="DepthUpdate" id="100" description="All of a symbol's price levels that one log entry changed. firstUpdateId is the previous lastUpdateId + 1. Quantity 0 removes a level. With snapshot = 1, the levels replace the client's whole book" semanticType="server">
    <field name="position" id="1" type="int64" />
    <field name="timestampNs" id="2" type="int64" />
    <field name="firstUpdateId" id="3" type="uint64" />
    <field name="lastUpdateId" id="4" type="uint64" />
    <field name="symbol" id="5" type="uint32" />
    <field name="snapshot" id="6" type="uint8" />
    <field name="more" id="7" type="uint8" description="1: the snapshot continues in the next message" />
    <field name="reserved16" id="8" type="uint16" />
    <group name="levels" id="9" dimensionType="groupSizeEncoding">
      <field name="price" id="10" type="int64" />
      <field name="quantity" id="11" type="int64" />
      <field name="orderCount" id="12" type="uint32" />
      <field name="side" id="13" type="Side" />
      <field name="reserved8" id="14" type="uint8" />
      <field name="reserved16" id="15" type="uint16" />
    </group>
  </sbe:message>
  <sbe:message name="BookSnapshot" id="101" description="The resting orders as of symbolSequence, best level first, in queue order" semanticType="server">
    <field name="position" id="1" type="int64" />
    <field name="symbolSequence" id="2" type="uint64" />
    <field name="symbol" id="3" type="uint32" />
    <field name="more" id="4" type="uint8" />
    <field name="reserved8" id="5" type="uint8" />
    <field name="reserved16" id="6" type="uint16" />
    <group name="orders" id="7" dimensionType="groupSizeEncoding">
      <field name="orderId" id="8" type="uint64" />
      <field name="price" id="9" type="int64" />
      <field name="quantity" id="10" type="int64" />
      <field name="side" id="11" type="Side" />
      <field name="reserved8" id="12" type="uint8" />
      <field name="reserved16" id="13" type="uint16" />
      <field name="reserved32" id="14" type="uint32" />
    </group>
  </sbe:message>
  <sbe:message name="StatusUpdate" id="96" description="A symbol's whole trading state, sent whenever a part of it changes. It takes no sequence number, so header.symbolSequence is 0" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="lastSequence" id="2" type="uint64" description="The symbolSequence of the symbol's last event" />
    <field name="migration" id="3" type="uint64" description="Increases with each migration of the symbol; 0 before the first" />
    <field name="delistNs" id="4" type="int64" description="When the symbol closes for good; 0 if it is not delisted" />
    <field name="auctionPrice" id="5" type="int64" description="The indicative price, or the final one if auctionState is DONE; 0 if nothing would trade" />
    <field name="auctionQuantity" id="6" type="int64" />
    <field name="auctionSurplus" id="7" type="int64" description="Unmatched buy quantity minus unmatched sell quantity at that price" />
    <field name="auctionEndNs" id="8" type="int64" description="The earliest end of the auction" />
    <field name="status" id="9" type="TradingStatus" description="The status on this cluster: CLOSED unless role is OPEN" />
    <field name="auctionState" id="10" type="AuctionState" description="NONE: the other auction fields are 0" />
    <field name="role" id="11" type="SymbolRole" description="OPEN: this cluster has the symbol. FROZEN: it is about to migrate. AWAY: another cluster has it" />
    <data name="cluster" id="12" type="varString" description="Where the symbol continues; empty if role is OPEN" />
  </sbe:message>
  <sbe:message name="MarkPriceUpdate" id="97" description="A contract's prices and funding, in 1e-8, sent once per second. It takes no sequence number, so header.symbolSequence is 0" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="markPrice" id="2" type="int64" />
    <field name="indexPrice" id="3" type="int64" description="0 if there has been no index yet" />
    <field name="fundingRate" id="4" type="int64" description="The last funding rate" />
    <field name="nextFundingRate" id="5" type="int64" description="The estimated next funding rate" />
    <field name="nextFundingNs" id="6" type="int64" />
    <field name="isStale" id="7" type="uint8" description="1: too few price feeds are live, so orders may only reduce positions" />
    <field name="isFunded" id="8" type="uint8" description="1: fundingRate was due in this second" />
  </sbe:message>
  <sbe:message name="FeedPacket" id="102" description="Starts a packet of the UDP feed. The packet's messages follow, each in its own frame" semanticType="server">
    <field name="feedId" id="1" type="uint64" description="Identifies one run of one node" />
    <field name="packetNumber" id="2" type="uint64" description="Counts from 1 within the feed" />
    <field name="member" id="3" type="int32" description="The sender's member id; -1: a standalone exchange or a standby" />
    <field name="messageCount" id="4" type="uint16" description="0: a heartbeat" />
    <field name="reserved16" id="5" type="uint16" />
  </sbe:message>
  <sbe:message name="TransferOut" id="23" description="Debits the free balance of the account in the header, for transfer to its wallet on another cluster. The response has the transfer's number; each target has its own sequence of numbers" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="amount" id="2" type="int64" />
    <field name="asset" id="3" type="uint32" />
    <field name="mayBeLess" id="4" type="uint8" description="1: transfer the whole free balance if it is less than the amount. Since rules 9, 2: the same, plus half of the free balance that would remain" />
    <field name="reserved8" id="5" type="uint8" />
    <field name="reserved16" id="6" type="uint16" />
    <data name="target" id="7" type="varString" description="Name of the other cluster" />
  </sbe:message>
  <sbe:message name="TransferReport" id="51" description="Private, unsequenced. The response to the four transfer commands. If the balance changed, a BalanceUpdate with source 0 precedes it" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="number" id="3" type="uint64" />
    <field name="nextNumber" id="4" type="uint64" description="In response to TransferIn, the number that the target expects next from this source. On the source, the tag of the timeline that sent the transfer" />
    <field name="amount" id="5" type="int64" />
    <field name="sentPosition" id="6" type="int64" description="Position of the TransferOut in the source's log; 0 on the target" />
    <field name="sentTimeNs" id="7" type="int64" description="Time of the TransferOut; 0 on the target" />
    <field name="asset" id="8" type="uint32" />
    <field name="state" id="9" type="TransferState" />
    <field name="reserved8" id="10" type="uint8" />
    <field name="reason" id="11" type="RejectReason" description="Why the target refused the transfer" />
    <data name="cluster" id="12" type="varString" description="The other cluster" />
  </sbe:message>
  <sbe:message name="OrderListReport" id="54" description="Private, unsequenced, sent to all of the account's sessions. An order list has started, or all its orders have ended. The order ids are consecutive, starting at firstOrderId" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="orderListId" id="3" type="uint64" />
    <field name="firstOrderId" id="4" type="uint64" />
    <field name="createdNs" id="5" type="int64" />
    <field name="contingencyType" id="6" type="ContingencyType" />
    <field name="listStatus" id="7" type="OrderListStatus" />
    <field name="orderCount" id="8" type="uint8" />
    <field name="reserved8" id="9" type="uint8" />
    <field name="reserved32" id="10" type="uint32" />
    <data name="listClientOrderId" id="11" type="varString" />
    <data name="firstClientOrderId" id="12" type="varString" />
    <data name="secondClientOrderId" id="13" type="varString" />
    <data name="thirdClientOrderId" id="14" type="varString" />
  </sbe:message>
  <sbe:message name="TransferRow" id="73" description="Part of the response to a TRANSFERS query: a transfer that is open on the source, or that the target has refused and the source has not yet settled" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="number" id="3" type="uint64" />
    <field name="amount" id="4" type="int64" />
    <field name="sentPosition" id="5" type="int64" />
    <field name="sentTimeNs" id="6" type="int64" />
    <field name="asset" id="7" type="uint32" />
    <field name="assetScale" id="8" type="uint8" />
    <field name="accountStatus" id="9" type="AccountStatus" />
    <field name="state" id="10" type="TransferState" description="SENT or REFUSED" />
    <field name="reserved8" id="11" type="uint8" />
    <field name="assetName" id="12" type="Name16" />
    <data name="cluster" id="13" type="varString" />
  </sbe:message>
  <sbe:message name="TransferPair" id="74" description="Part of the response to a TRANSFERS query: the transfer numbers between this cluster and one other" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="lastSent" id="3" type="uint64" />
    <field name="settledSent" id="4" type="uint64" description="This cluster has finished all its transfers up to this number" />
    <field name="lastReceived" id="5" type="uint64" />
    <field name="settledReceived" id="6" type="uint64" description="The other cluster had finished all its transfers up to this number when it last reported" />
    <field name="openCount" id="7" type="uint32" />
    <field name="refusedCount" id="8" type="uint32" />
    <data name="cluster" id="9" type="varString" />
  </sbe:message>
  <sbe:message name="SetContract" id="33" description="Turns a symbol that has no orders into a perpetual contract, or changes a contract's spec. The contract settles in the quote asset, which must have scale 8" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="firstMark" id="2" type="int64" description="The mark price until the first index is available, in 1e-8 of the quote asset. Ignored for an existing contract" />
    <field name="fundAccount" id="3" type="uint64" description="The id of a new account for the trades of the contract's insurance fund. Ignored for an existing contract" />
    <field name="fundingInterest" id="4" type="int64" description="The funding rate while the premium is small, in 1e-8" />
    <field name="fundingCap" id="5" type="int64" description="The maximum absolute funding rate, in 1e-8" />
    <field name="symbol" id="6" type="uint32" />
    <field name="liquidationFeePpm" id="7" type="int32" />
    <field name="fundingHours" id="8" type="uint16" description="The funding interval in hours; must divide 24" />
    <field name="reserved16" id="9" type="uint16" />
    <field name="reserved32" id="10" type="uint32" />
    <group name="tiers" id="101" dimensionType="groupSizeEncoding" description="At most 12 margin tiers" sinceVersion="2">
      <field name="notionalFloor" id="102" type="int64" description="The tier applies from this position notional on" />
      <field name="maxLeverage" id="103" type="int32" />
      <field name="maintenanceMarginPpm" id="104" type="int32" />
    </group>
    <group name="feeds" id="105" dimensionType="groupSizeEncoding" description="At most 9 price feeds of the index" sinceVersion="2">
      <field name="account" id="106" type="uint32" description="The account that posts the prices" />
      <field name="weight" id="107" type="uint16" />
      <field name="isOwnMarket" id="108" type="uint16" />
    </group>
  </sbe:message>
  <sbe:message name="PostPrice" id="34" description="Posts a price for a contract's index. The account in the header identifies the feed" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="number" id="2" type="uint64" description="Must be above the number of this feed's previous price for the contract" />
    <field name="feedTimeNs" id="3" type="int64" />
    <field name="price" id="4" type="int64" description="In 1e-8 of the quote asset" />
    <field name="symbol" id="5" type="uint32" />
    <field name="reserved" id="6" type="uint32" />
  </sbe:message>
  <sbe:message name="ChangeHolding" id="35" description="Changes the account's futures settings or margin; change determines the meaning of value. LEVERAGE: the leverage. MARGIN_TYPE: 1 for isolated, 0 for cross. POSITION_MODE: 1 for hedge mode, 0 for one-way mode. MARGIN: an amount to add to an isolated position (negative to remove). WALLET: an amount to transfer from the free balance to the futures wallet (negative for the reverse). FUND: an amount to pay from the futures wallet into the contract's insurance fund" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="value" id="2" type="int64" />
    <field name="symbol" id="3" type="uint32" description="Not needed for POSITION_MODE and WALLET" />
    <field name="change" id="4" type="HoldingChange" />
    <field name="side" id="5" type="HoldingSide" description="Only for MARGIN" />
    <field name="reserved16" id="6" type="uint16" />
  </sbe:message>
  <sbe:message name="DelistContract" id="36" description="Closes a contract permanently. The contract is reduce-only for 30 minutes, and then the engine closes all positions at the mean index price over that period" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="symbol" id="2" type="uint32" />
    <field name="reserved" id="3" type="uint32" />
  </sbe:message>
  <sbe:message name="HoldingUpdate" id="58" description="Private, unsequenced. A position, or the futures wallet, after a change. Also the response to ChangeHolding" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="wallet" id="3" type="int64" description="The futures wallet balance, excluding isolated margins" />
    <field name="quantity" id="4" type="int64" description="Negative for a short position" />
    <field name="cost" id="5" type="int64" description="The position's total entry value; negative for a short position" />
    <field name="isolatedMargin" id="6" type="int64" />
    <field name="allIsolated" id="18" type="int64" description="The total isolated margin of all the account's positions" />
    <field name="profit" id="7" type="int64" description="The PnL realised by this change" />
    <field name="amount" id="8" type="int64" description="Fees and transfers in this change; negative if paid" />
    <field name="funding" id="14" type="int64" description="Funding booked with this change; negative if paid" />
    <field name="closedQuantity" id="15" type="int64" description="The quantity closed by TAKEOVER, DELEVERAGING or DELISTING; negative for a short position" />
    <field name="closedNotional" id="16" type="int64" description="The notional at which that quantity was closed" />
    <field name="tradeId" id="17" type="uint64" description="Set for TRADE. Since rules 9, also set with closedQuantity; no public Trade has that id" />
    <field name="leverage" id="9" type="int32" />
    <field name="change" id="10" type="HoldingChange" />
    <field name="side" id="11" type="HoldingSide" />
    <field name="isIsolated" id="12" type="uint8" />
    <field name="isHedged" id="13" type="uint8" description="The account's position mode" />
    <field name="totalProfit" id="101" type="int64" description="The position's realised PnL since it was opened, excluding fees and funding" sinceVersion="2" />
  </sbe:message>
  <sbe:message name="ContractDefinition" id="60" description="A perpetual contract's spec, sent after its SymbolDefinition. Also the response to SetContract and DelistContract" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="fundAccount" id="3" type="uint64" />
    <field name="fundingInterest" id="4" type="int64" />
    <field name="fundingCap" id="5" type="int64" />
    <field name="closesNs" id="6" type="int64" description="When a delisted contract closes; 0 if it is not delisted" />
    <field name="symbol" id="7" type="uint32" />
    <field name="liquidationFeePpm" id="8" type="int32" />
    <field name="fundingHours" id="9" type="uint16" />
    <field name="reserved16" id="10" type="uint16" />
    <field name="reserved32" id="11" type="uint32" />
    <group name="tiers" id="101" dimensionType="groupSizeEncoding" description="At most 12 margin tiers" sinceVersion="2">
      <field name="notionalFloor" id="102" type="int64" description="The tier applies from this position notional on" />
      <field name="maxLeverage" id="103" type="int32" />
      <field name="maintenanceMarginPpm" id="104" type="int32" />
    </group>
    <group name="feeds" id="105" dimensionType="groupSizeEncoding" description="At most 9 price feeds of the index" sinceVersion="2">
      <field name="account" id="106" type="uint32" description="The account that posts the prices" />
      <field name="weight" id="107" type="uint16" />
      <field name="isOwnMarket" id="108" type="uint16" />
    </group>
  </sbe:message>
  <sbe:message name="PricePosted" id="61" description="Private, unsequenced. The response to PostPrice" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="number" id="3" type="uint64" />
  </sbe:message>
  <sbe:message name="MarginCall" id="62" description="Private, unsequenced. A margin group's equity has fallen to 5/4 of its maintenance margin. One is sent for each position in the group" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="wallet" id="3" type="int64" description="The futures wallet balance, excluding isolated margins" />
    <field name="quantity" id="4" type="int64" description="Negative for a short position" />
    <field name="isolatedMargin" id="5" type="int64" />
    <field name="mark" id="6" type="int64" />
    <field name="profit" id="7" type="int64" description="Unrealised PnL" />
    <field name="maintenanceMargin" id="8" type="int64" />
    <field name="side" id="9" type="HoldingSide" />
    <field name="isIsolated" id="10" type="uint8" />
    <field name="reserved16" id="11" type="uint16" />
    <field name="reserved32" id="12" type="uint32" />
  </sbe:message>
  <sbe:message name="HoldingRow" id="76" description="Part of the response to a HOLDINGS query: the account's position on one side of a contract, valued at the mark price. Amounts and prices are in 1e-8 of the quote asset" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="quantity" id="3" type="int64" />
    <field name="cost" id="4" type="int64" />
    <field name="averagePrice" id="5" type="int64" />
    <field name="isolatedMargin" id="6" type="int64" />
    <field name="mark" id="7" type="int64" />
    <field name="value" id="8" type="int64" description="The notional at the mark price; negative for a short position" />
    <field name="profit" id="9" type="int64" description="Unrealised PnL" />
    <field name="initialMargin" id="10" type="int64" description="The position's initial margin, excluding open orders" />
    <field name="orderMargin" id="11" type="int64" />
    <field name="maintenanceMargin" id="12" type="int64" />
    <field name="liquidationPrice" id="13" type="int64" description="0 if there is none" />
    <field name="openBuys" id="14" type="int64" description="The notional of open buy orders that may open or increase a position" />
    <field name="openSells" id="15" type="int64" />
    <field name="leverage" id="16" type="int32" />
    <field name="side" id="17" type="HoldingSide" />
    <field name="isIsolated" id="18" type="uint8" />
    <field name="deleveragingRank" id="19" type="uint8" description="The position's rank in the auto-deleveraging queue, from 0 to 4 (deleveraged first)" />
    <field name="reserved8" id="20" type="uint8" />
  </sbe:message>
  <sbe:message name="FuturesWalletRow" id="77" description="Part of the response to a HOLDINGS query: the account's futures wallet, in the settlement asset of all contracts" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="wallet" id="3" type="int64" description="The balance, excluding isolated margins" />
    <field name="available" id="4" type="int64" description="The balance available for new orders" />
    <field name="withdrawable" id="5" type="int64" />
    <field name="asset" id="6" type="uint32" />
    <field name="isHedged" id="7" type="uint8" />
    <field name="reserved8" id="8" type="uint8" />
    <field name="reserved16" id="9" type="uint16" />
  </sbe:message>
  <sbe:message name="InternalTransfer" id="117" description="Moves free funds to another account of the same user. The gateway checks the ownership" semanticType="client">
    <field name="header" id="1" type="CommandHeader" />
    <field name="targetAccount" id="2" type="uint64" />
    <field name="owner" id="3" type="uint64" description="The user's main account. The gateway fills it in" />
    <field name="amount" id="4" type="int64" />
    <field name="asset" id="5" type="uint32" />
    <field name="sourceAccount" id="6" type="uint32" description="The sub-account that pays; 0: the main account pays" />
  </sbe:message>
  <sbe:message name="PaymentReport" id="122" description="The state of a deposit, a withdrawal or an internal transfer" semanticType="server">
    <field name="header" id="1" type="EventHeader" />
    <field name="reply" id="2" type="ReplyHeader" />
    <field name="paymentId" id="3" type="uint64" />
    <field name="amount" id="4" type="int64" description="Excluding the fee" />
    <field name="fee" id="5" type="int64" />
    <field name="createdNs" id="6" type="int64" />
    <field name="counterparty" id="7" type="uint64" description="INTERNAL: the receiving account. A HELD withdrawal: its first approver. Once claimed: the claimant. A REVERSED deposit: the account's shortfall in the asset" />
    <field name="owner" id="8" type="uint64" description="The account whose history lists the payment" />
    <field name="asset" id="9" type="uint32" />
    <field name="kind" id="10" type="PaymentKind" />
    <field name="state" id="11" type="PaymentState" />
    <field name="approvalsMissing" id="12" type="uint8" />
    <field name="isRepeat" id="13" type="uint8" description="1: nothing has changed. For a payment that has ended, only the id, kind and state are set" />
    <field name="network" id="14" type="Name16" />
    <data name="address" id="15" type="varString" />
    <data name="tag" id="16" type="varString" />
    <data name="clientId" id="17" type="varString" />
    <data name="externalId" id="18" type="varString" />
  </sbe:message>
</sbe:messageSchema>
