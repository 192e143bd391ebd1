<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The one definition of every byte on the log and on the binary wire. Codecs are generated from it at build time.

  Rules: fields are only ever added (sinceVersion), never moved or reused. 0 means "none" for every id, and "not given" for
  every optional price or quantity. Numbers keep the units named here:
    price          signed 64 bit, in ticks: units of 10^-priceScale of the symbol, in the quote asset
    quantity       signed 64 bit, in lots: units of 10^-quantityScale of the symbol, in the base asset
    amount         signed 64 bit, in the asset's smallest unit: 10^-scale of the asset
    *Ns            signed 64 bit, nanoseconds since 1970-01-01 UTC
  Template ids: 1-29 commands (logged) · 30-32 entry framing · 33-39 commands of perpetual contracts · 40-69 events · 70-79 queries and their answers ·
  80-99 session and subscription messages of the binary gateway · 100-109 market data made from events.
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

    <composite name="CommandHeader" description="48 bytes. Every command begins with it. A client sends requestId and leaves the rest 0; the gateway fills it in. flags = 1: requestIdLow counts the requests of the series requestIdHigh">
      <type name="originNode" primitiveType="uint16"/>
      <type name="flags" primitiveType="uint16"/>
      <type name="reserved" primitiveType="uint32"/>
      <type name="originSession" primitiveType="uint64"/>
      <type name="requestIdHigh" primitiveType="uint64"/>
      <type name="requestIdLow" primitiveType="uint64"/>
      <type name="account" primitiveType="uint64"/>
      <type name="gatewayReceivedNs" primitiveType="int64"/>
    </composite>
    <composite name="EventHeader" description="48 bytes. Every event begins with it">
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
    <composite name="ReplyHeader" description="64 bytes. Follows EventHeader in private events: the request that caused the event, its number, its times">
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

    <composite name="ListedOrder" description="40 bytes. One order of a PlaceOrderList, with the values of NewOrder and its terms. orderType 0: the list has no such order">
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
    <enum name="TimeInForce" encodingType="uint8" description="MARKET takes IOC; LIMIT_MAKER takes GTC">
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
    <enum name="AccountTerm" encodingType="uint8" description="What SetAccountTerms sets. NO_FEES: the account has no fees of its own any more">
      <validValue name="NONE">0</validValue>
      <validValue name="FEES">1</validValue>
      <validValue name="NO_FEES">2</validValue>
      <validValue name="TRADE_GROUP">3</validValue>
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
    </enum>
    <enum name="HoldingSide" encodingType="uint8" description="BOTH: the account has one holding of a contract. LONG and SHORT: it may have one of each, in hedge mode">
      <validValue name="BOTH">0</validValue>
      <validValue name="LONG">1</validValue>
      <validValue name="SHORT">2</validValue>
    </enum>
    <enum name="HoldingChange" encodingType="uint8" description="What has changed a holding or the futures wallet. ChangeHolding takes those from LEVERAGE on">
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
    <enum name="ContingencyType" encodingType="uint8" description="OTO: the other orders of the list come in when the first one is filled">
      <validValue name="NONE">0</validValue>
      <validValue name="OCO">1</validValue>
      <validValue name="OTO">2</validValue>
    </enum>
    <enum name="OrderListStatus" encodingType="uint8">
      <validValue name="NONE">0</validValue>
      <validValue name="EXEC_STARTED">1</validValue>
      <validValue name="ALL_DONE">2</validValue>
    </enum>
    <enum name="AuctionState" encodingType="uint8" description="COLLECTING: what an auction would give now">
      <validValue name="NONE">0</validValue>
      <validValue name="STARTED">1</validValue>
      <validValue name="COLLECTING">2</validValue>
      <validValue name="EXTENDED">3</validValue>
      <validValue name="DONE">4</validValue>
    </enum>
    <enum name="TransferState" encodingType="uint8" description="What a transfer between clusters has become, in the log that answers">
      <validValue name="NONE">0</validValue>
      <validValue name="SENT">1</validValue>
      <validValue name="CREDITED">2</validValue>
      <validValue name="REFUSED">3</validValue>
      <validValue name="FINISHED">4</validValue>
      <validValue name="RETURNED">5</validValue>
      <validValue name="NOT_OPEN">6</validValue>
      <validValue name="NOT_NEXT">7</validValue>
      <validValue name="SETTLED">8</validValue>
    </enum>
    <enum name="SymbolRole" encodingType="uint8" description="What a cluster's log says of a symbol">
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
    <enum name="SessionError" encodingType="uint16" description="Refusals of the gateway itself: nothing of the message reached the log">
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
    </enum>

    <type name="Challenge32" primitiveType="uint8" length="32"/>
    <type name="Mac32" primitiveType="uint8" length="32"/>
    <type name="Part160" primitiveType="uint8" length="160"/>
    <type name="Tiers192" primitiveType="uint8" length="192"/>
    <type name="Feeds72" primitiveType="uint8" length="72"/>
    <type name="Name16" primitiveType="char" length="16" characterEncoding="ASCII"/>

    <composite name="SymbolFilters" description="88 bytes. 0 switches a filter off">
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
  </types>

  <!-- ============================== commands ============================== -->
  <sbe:message name="NewOrder" id="1" description="Place an order. Exactly one of quantity and quoteQuantity for MARKET; quantity and price for the others">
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
    <data name="terms" id="11" type="varString" description="OrderAttributes of src/protocol/order_attributes.h, if the order has a trigger, belongs to a list, is an iceberg, or is pegged. Other orders leave it out, together with its length byte"/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="2" description="Names the order by orderId, by origClientOrderId, or by both, which must then match">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32"/>
    <data name="origClientOrderId" id="5" type="varString"/>
    <data name="clientOrderId" id="6" type="varString"/>
  </sbe:message>
  <sbe:message name="CancelAll" id="3" description="Cancels all open orders of the account on the symbol, or on every symbol if symbol is 0. side: only purchases or only sales; NONE: both">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="reason" id="3" type="EndReason"/>
    <field name="side" id="4" type="Side"/>
    <field name="reserved16" id="5" type="uint16" description="If the symbol is a perpetual contract: 1 cancels only orders without a trigger, 2 only those with one"/>
  </sbe:message>
  <sbe:message name="CancelAllAfter" id="9" description="Cancels all open orders of the account after countdownMs, unless another one comes before. 0: not any more">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="countdownMs" id="2" type="uint32"/>
    <field name="reserved" id="3" type="uint32"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="4" description="Reduce the total quantity; order id and place in the queue stay">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="newQuantity" id="3" type="int64"/>
    <field name="symbol" id="4" type="uint32"/>
    <field name="reserved" id="5" type="uint32"/>
    <data name="origClientOrderId" id="6" type="varString"/>
    <data name="clientOrderId" id="7" type="varString"/>
  </sbe:message>
  <sbe:message name="ReplaceOrder" id="5" description="Give an order a new price, a new total quantity, or both. It keeps its order id and loses its place in the queue, and may trade at once. 0 keeps a value">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="orderId" id="2" type="uint64"/>
    <field name="newPrice" id="3" type="int64"/>
    <field name="newQuantity" id="4" type="int64"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32"/>
    <data name="origClientOrderId" id="7" type="varString"/>
  </sbe:message>
  <sbe:message name="CancelReplace" id="6" description="Cancel one order and place another, as one command">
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
    <field name="reserved8" id="12" type="uint8"/>
    <field name="reserved16" id="13" type="uint16"/>
    <field name="reserved32" id="14" type="uint32"/>
    <data name="cancelClientOrderId" id="15" type="varString"/>
    <data name="clientOrderId" id="16" type="varString"/>
    <data name="terms" id="17" type="varString" description="As in NewOrder"/>
  </sbe:message>
  <sbe:message name="PlaceOrderList" id="7" description="Place orders that belong together. Of first and second, which have the same side and quantity, one expires when the other trades or triggers; first is the stop. With a working order, they come in when that is filled">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="working" id="2" type="ListedOrder"/>
    <field name="first" id="3" type="ListedOrder"/>
    <field name="second" id="4" type="ListedOrder"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="workingPeg" id="6" type="uint8" description="As in the terms of NewOrder"/>
    <field name="firstPeg" id="11" type="uint8"/>
    <field name="secondPeg" id="12" type="uint8"/>
    <field name="reserved8" id="13" type="uint8"/>
    <data name="listClientOrderId" id="7" type="varString"/>
    <data name="workingClientOrderId" id="8" type="varString"/>
    <data name="firstClientOrderId" id="9" type="varString"/>
    <data name="secondClientOrderId" id="10" type="varString"/>
  </sbe:message>
  <sbe:message name="CancelOrderList" id="8" description="Cancels all orders of a list, which is named by orderListId, by origListClientOrderId, or by both, which must then match">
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
    <data name="limits" id="13" type="varString" description="How much one account may have open: maxPosition in lots (int64), then maxTriggerOrders, maxIcebergs and maxOrderLists (uint32 each), and four bytes 0. May be left out together with its length byte: no limits"/>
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
  <sbe:message name="CreateAccount" id="14">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="newAccount" id="2" type="uint64"/>
  </sbe:message>
  <sbe:message name="SetAccountStatus" id="15" description="DISABLED refuses new orders of the account; cancels still pass">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="status" id="3" type="AccountStatus"/>
    <field name="reserved8" id="4" type="uint8"/>
    <field name="reserved16" id="5" type="uint16"/>
    <field name="reserved32" id="6" type="uint32"/>
  </sbe:message>
  <sbe:message name="Deposit" id="16" description="Identified by (source, number). The numbers of a source grow. A number that is not above the last one is answered as already applied">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="source" id="4" type="uint64"/>
    <field name="number" id="5" type="uint64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="reserved" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="Withdraw" id="17" description="Like Deposit. Refused if the free balance is too small; then its number is not used up">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="source" id="4" type="uint64"/>
    <field name="number" id="5" type="uint64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="reserved" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="SetFeeTier" id="18" description="The fees of accounts that have traded this much in the 30 days before. Another asset than before removes all other tiers, and what has been traded counts no longer">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="volume" id="2" type="int64" description="In whole units of the asset. 0 removes the tier"/>
    <field name="makerFeePpm" id="3" type="int32"/>
    <field name="takerFeePpm" id="4" type="int32"/>
    <field name="asset" id="5" type="uint32"/>
    <field name="tier" id="6" type="uint8" description="1 to 9. The highest one that an account reaches counts"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>
  <sbe:message name="SetAccountTerms" id="19" description="One thing that applies to one account only">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="makerFeePpm" id="3" type="int32"/>
    <field name="takerFeePpm" id="4" type="int32"/>
    <field name="tradeGroup" id="5" type="uint32" description="Accounts with the same number do not trade with each other if their orders prevent self-trades. 0: none"/>
    <field name="term" id="6" type="AccountTerm"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
  </sbe:message>
  <sbe:message name="Tick" id="20" description="Moves the engine's clock; logged by the sequencer when next_deadline_ns is due">
    <field name="header" id="1" type="CommandHeader"/>
  </sbe:message>
  <sbe:message name="SetPoolSizes" id="21" description="How much the exchange may hold, from the next entry on. 0 keeps a size. The exchange logs it itself when its settings differ from the sizes in force">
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
  <sbe:message name="ActivateRules" id="22" description="The log follows these rules from the next entry on (src/protocol/rules.h). Only the exchange itself logs it">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="rules" id="2" type="uint32"/>
    <field name="knownByAll" id="3" type="uint32" description="The newest rules that every member knows. The leader fills it in"/>
  </sbe:message>

  <!-- ============================== entry framing ============================== -->
  <sbe:message name="EntryHeader" id="30" description="Begins each log entry. The commands follow, each preceded by a uint32 length (of the message with its message header) and padded with zeros so that the next length is 4-byte aligned">
    <field name="bootId" id="1" type="uint64"/>
    <field name="batchSequence" id="2" type="uint64"/>
    <field name="commandCount" id="3" type="uint32"/>
    <field name="originNode" id="4" type="uint16"/>
    <field name="reserved" id="5" type="uint16"/>
  </sbe:message>
  <sbe:message name="BatchEnd" id="31" description="On the event ring only: all events of one entry have been written">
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

  <sbe:message name="LeadershipTerm" id="32" description="On the event ring only: a term of leadership begins at this position of the log, or this node's way into the log was closed. Commands that this node took in tenures up to endedTenure and that have not been applied before this never will be">
    <field name="position" id="1" type="int64"/>
    <field name="term" id="2" type="int64"/>
    <field name="endedTenure" id="3" type="uint64"/>
    <field name="leader" id="4" type="int32"/>
    <field name="reserved" id="5" type="uint32"/>
  </sbe:message>

  <!-- ============================== events ============================== -->
  <sbe:message name="ExecutionReport" id="40" description="Private. What happened to one order, and the account's balances in the symbol's two assets after it">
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
    <field name="tradeGroup" id="32" type="uint32" description="Of a prevented match between two accounts; else 0"/>
    <data name="clientOrderId" id="33" type="varString"/>
    <data name="requestClientOrderId" id="34" type="varString"/>
    <data name="terms" id="35" type="varString" description="As in NewOrder"/>
  </sbe:message>
  <sbe:message name="Reject" id="41" description="Private, not numbered, to the requesting session only: the command changed nothing (or, for the second half of a CancelReplace, this half changed nothing)">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="orderId" id="3" type="uint64"/>
    <field name="commandTemplateId" id="4" type="uint16"/>
    <field name="reason" id="5" type="RejectReason"/>
    <field name="reserved" id="6" type="uint32"/>
    <data name="clientOrderId" id="7" type="varString"/>
  </sbe:message>
  <sbe:message name="Trade" id="42" description="Public">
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
  <sbe:message name="BookUpdate" id="43" description="Public. One change of the order-by-order book that is not a trade. quantity is the order's open quantity after it, price its price after it">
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
  <sbe:message name="BalanceUpdate" id="44" description="Private. Answer to Deposit and Withdraw; change is 0 when it had already been applied">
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
  <sbe:message name="CancelAllReport" id="45" description="Private, not numbered, to the requesting session: ends a CancelAll">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="cancelledCount" id="3" type="uint64"/>
  </sbe:message>
  <sbe:message name="RequestReplayed" id="46" description="Private, not numbered, to the requesting session: a request with this id was executed before. This is its result">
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
    <field name="cancelReason" id="11" type="uint8" description="For a CancelReplace: the RejectReason why the old order was not cancelled. 0: it was cancelled, or nothing was tried"/>
  </sbe:message>
  <sbe:message name="AssetDefinition" id="47" description="Public. Answer to CreateAsset; also reference data">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="asset" id="3" type="uint32"/>
    <field name="scale" id="4" type="uint8"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <field name="name" id="7" type="Name16"/>
  </sbe:message>
  <sbe:message name="SymbolDefinition" id="48" description="Public. Answer to CreateSymbol, SetSymbolStatus and SetSymbolRules; also reference data">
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
    <data name="limits" id="14" type="varString" description="As in CreateSymbol"/>
  </sbe:message>
  <sbe:message name="AccountDefinition" id="49" description="Private, not numbered. Answer to CreateAccount and SetAccountStatus">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="targetAccount" id="3" type="uint64"/>
    <field name="status" id="4" type="AccountStatus"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <field name="reserved32" id="7" type="uint32"/>
  </sbe:message>
  <sbe:message name="RulesActivated" id="50" description="Answer to ActivateRules">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="rules" id="3" type="uint32"/>
    <field name="reserved" id="4" type="uint32"/>
  </sbe:message>

  <sbe:message name="AuctionReport" id="55" description="Public. Of a symbol with the status AUCTION: at the beginning, in each second, and at the end, when the trades follow. It has no number of its own">
    <field name="header" id="1" type="EventHeader"/>
    <field name="price" id="2" type="int64" description="Of the auction. 0: nothing would trade"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="surplus" id="4" type="int64" description="What buyers have left at that price, less what sellers have"/>
    <field name="earliestEndNs" id="5" type="int64"/>
    <field name="state" id="6" type="AuctionState"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
  </sbe:message>

  <sbe:message name="FeeTier" id="56" description="Public. Answer to SetFeeTier; also reference data">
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
  <sbe:message name="AccountTerms" id="57" description="Private, not numbered. Answer to SetAccountTerms; also part of the answer to a Query for BALANCES">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="targetAccount" id="3" type="uint64"/>
    <field name="volume" id="4" type="int64" description="What the account has traded in the 30 days before, in whole units"/>
    <field name="makerFeePpm" id="5" type="int32" description="Of the tier, or the account's own"/>
    <field name="takerFeePpm" id="6" type="int32"/>
    <field name="tradeGroup" id="7" type="uint32"/>
    <field name="tier" id="8" type="uint8"/>
    <field name="hasOwnFees" id="9" type="uint8"/>
    <field name="reserved16" id="10" type="uint16"/>
  </sbe:message>

  <!-- ============================== queries ============================== -->
  <sbe:message name="Query" id="70" description="Own orders, own balances, reference data. Answered from the applied state, not logged: kind ORDER answers one ExecutionReport STATUS; OPEN_ORDERS up to maxRows of them with order id above afterOrderId; BALANCES one BalanceRow for each asset held; REFERENCE the asset and symbol definitions; ACCOUNT one AccountDefinition; then QueryEnd">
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
  <sbe:message name="QueryEnd" id="72" description="Ends the answer to a Query. privateSequence is the account's last number at that moment">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="rows" id="3" type="uint32"/>
    <field name="more" id="4" type="uint8"/>
    <field name="kind" id="5" type="uint8"/>
    <field name="reason" id="6" type="RejectReason"/>
    <field name="digest" id="7" type="uint64" description="Digest of the whole state at header.position, for kind REFERENCE; 0 for other kinds"/>
  </sbe:message>

  <!-- ============================== sessions of the binary gateway ============================== -->
  <sbe:message name="Challenge" id="80" description="The server sends it at once after the connect">
    <field name="serverTimeNs" id="1" type="int64"/>
    <field name="heartbeatIntervalMs" id="2" type="uint32"/>
    <field name="maxMessageBytes" id="3" type="uint32"/>
    <field name="challenge" id="4" type="Challenge32"/>
  </sbe:message>
  <sbe:message name="Logon" id="81" description="mac = HMAC-SHA256(apiSecret, challenge bytes followed by timestampNs as 8 little-endian bytes). For an Ed25519 key, mac is 0, and signature signs the same bytes">
    <field name="timestampNs" id="1" type="int64"/>
    <field name="lastPrivateSequence" id="2" type="uint64"/>
    <field name="cancelOnDisconnect" id="3" type="uint8"/>
    <field name="resend" id="4" type="uint8" description="1: resend the events after lastPrivateSequence"/>
    <field name="countsRequests" id="5" type="uint8" description="1: commands of this session with flag 1 in their CommandHeader are counted requests"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reserved32" id="6" type="uint32"/>
    <field name="mac" id="7" type="Mac32"/>
    <data name="apiKey" id="8" type="varString"/>
    <data name="signature" id="9" type="varString" description="64 bytes of Ed25519 (RFC 8032), or empty. It may be left out, together with its length byte"/>
  </sbe:message>
  <sbe:message name="LogonAck" id="82">
    <field name="account" id="1" type="uint64"/>
    <field name="session" id="2" type="uint64"/>
    <field name="privateSequence" id="3" type="uint64"/>
    <field name="permissions" id="4" type="uint32"/>
    <field name="heartbeatIntervalMs" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="SessionReject" id="83" description="The gateway refused one message, or (closing = 1) ends the connection">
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
  <sbe:message name="Heartbeat" id="84" description="Each side sends it after heartbeatIntervalMs without another message. A Heartbeat with echo = 1 asks for an answer">
    <field name="sentNs" id="1" type="int64"/>
    <field name="echo" id="2" type="uint8"/>
    <field name="reserved8" id="3" type="uint8"/>
    <field name="reserved16" id="4" type="uint16"/>
    <field name="reserved32" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="Logout" id="85" description="The client ends the session. With cancelOnDisconnect its orders are cancelled">
    <field name="reserved" id="1" type="uint64"/>
  </sbe:message>
  <sbe:message name="ResendRequest" id="86" description="Asks for private events with fromSequence &lt;= number &lt;= toSequence (0: to the newest)">
    <field name="fromSequence" id="1" type="uint64"/>
    <field name="toSequence" id="2" type="uint64"/>
  </sbe:message>
  <sbe:message name="ResendEnd" id="87" description="If firstAvailable is above fromSequence, the events between them are no longer here: query orders and balances instead">
    <field name="fromSequence" id="1" type="uint64"/>
    <field name="toSequence" id="2" type="uint64"/>
    <field name="firstAvailable" id="3" type="uint64"/>
    <field name="sentCount" id="4" type="uint64"/>
  </sbe:message>
  <sbe:message name="Redirect" id="88" description="This node may not serve a command or query, and did nothing. Send it with the same request id to the node that is named here. With a cluster: that cluster trades the symbol">
    <field name="requestIdHigh" id="1" type="uint64"/>
    <field name="requestIdLow" id="2" type="uint64"/>
    <field name="term" id="3" type="int64" description="The newest term of leadership that this node knows; 0: none"/>
    <field name="leader" id="4" type="int32" description="Member id. -1: no leader is known. Try again after retryAfterMs, here or at another node"/>
    <field name="retryAfterMs" id="5" type="uint32"/>
    <field name="restPort" id="6" type="uint16"/>
    <field name="sbePort" id="7" type="uint16"/>
    <field name="templateId" id="8" type="uint16" description="Template id of the message that was not served"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="epoch" id="11" type="uint64" description="With a cluster: the epoch of the partition map that says so. A client with an older map asks the Coordinator"/>
    <data name="host" id="10" type="varString"/>
    <data name="cluster" id="12" type="varString" description="Empty: the node's own cluster, and leader is one of its members"/>
    <data name="nodes" id="13" type="varString" description="With a cluster: the binary ports of its nodes as host:port, separated by spaces"/>
  </sbe:message>
  <sbe:message name="NewLeaderEvent" id="89" description="The server sends it to every session that is logged on when another node leads, and before a leader steps down. leader -1: no node leads yet. host is empty if the address is unknown">
    <field name="term" id="1" type="int64" description="The newest term of leadership that this node knows. The new leader's term may be newer"/>
    <field name="leader" id="2" type="int32"/>
    <field name="restPort" id="3" type="uint16"/>
    <field name="sbePort" id="4" type="uint16"/>
    <data name="host" id="5" type="varString"/>
  </sbe:message>
  <sbe:message name="Subscribe" id="90" description="Public market data of one symbol. The answer is SubscribeAck, then for DEPTH one DepthSnapshot, for ORDERS BookSnapshot messages, then updates without a gap">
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

  <!-- ============================== market data made from events ============================== -->
  <sbe:message name="DepthUpdate" id="100" description="All price levels of a symbol that one log entry changed. firstUpdateId = previous lastUpdateId + 1. quantity 0: the level is gone. snapshot = 1: the whole book, which replaces the client's book">
    <field name="position" id="1" type="int64"/>
    <field name="timestampNs" id="2" type="int64"/>
    <field name="firstUpdateId" id="3" type="uint64"/>
    <field name="lastUpdateId" id="4" type="uint64"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="snapshot" id="6" type="uint8"/>
    <field name="more" id="7" type="uint8" description="1: the snapshot goes on in the next message"/>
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
  <sbe:message name="BookSnapshot" id="101" description="Orders in queue order, best level first, at symbolSequence">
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

  <!-- ============================== transfers between clusters ============================== -->
  <sbe:message name="TransferOut" id="23" description="Takes an amount from the free balance of the account in the header, for its wallet on another cluster. The answer has the transfer's number; numbers count for each target">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="amount" id="2" type="int64"/>
    <field name="asset" id="3" type="uint32"/>
    <field name="mayBeLess" id="4" type="uint8" description="1: if less is free, the transfer takes all that is free"/>
    <field name="reserved8" id="5" type="uint8"/>
    <field name="reserved16" id="6" type="uint16"/>
    <data name="target" id="7" type="varString" description="Name of the other cluster"/>
  </sbe:message>
  <sbe:message name="TransferIn" id="24" description="Credits a transfer on the target, once and in the order of the numbers">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="targetAccount" id="2" type="uint64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="number" id="4" type="uint64"/>
    <field name="settled" id="5" type="uint64" description="The source has finished all transfers up to this number"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="assetScale" id="7" type="uint8"/>
    <field name="accountStatus" id="8" type="AccountStatus" description="On the source. An account that the target does not know begins with it"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="assetName" id="10" type="Name16"/>
    <data name="source" id="11" type="varString" description="Name of the source cluster"/>
  </sbe:message>
  <sbe:message name="TransferDone" id="25" description="The target has credited the transfer: the source forgets it">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64"/>
    <data name="target" id="3" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferBack" id="26" description="The target has refused the transfer: the source returns the amount to the account">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64"/>
    <data name="target" id="3" type="varString"/>
  </sbe:message>
  <sbe:message name="TransferReport" id="51" description="Private, not numbered. Answer to the four commands of transfers. A BalanceUpdate with source 0 comes before it if the balance has changed">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64"/>
    <field name="nextNumber" id="4" type="uint64" description="Answer to TransferIn: the number that the target expects next from this source"/>
    <field name="amount" id="5" type="int64"/>
    <field name="sentPosition" id="6" type="int64" description="Position of the TransferOut in the source's log; 0 on the target"/>
    <field name="sentTimeNs" id="7" type="int64" description="Time of the TransferOut; 0 on the target"/>
    <field name="asset" id="8" type="uint32"/>
    <field name="state" id="9" type="TransferState"/>
    <field name="reserved8" id="10" type="uint8"/>
    <field name="reason" id="11" type="RejectReason" description="Why the target has refused it"/>
    <data name="cluster" id="12" type="varString" description="The other cluster"/>
  </sbe:message>
  <sbe:message name="FundsMissing" id="52" description="Private, not numbered, to the requesting session, before a Reject with the reason FUNDS_MISSING: how much the order needs in addition">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="missing" id="3" type="int64"/>
    <field name="asset" id="4" type="uint32"/>
    <field name="reserved" id="5" type="uint32"/>
  </sbe:message>
  <sbe:message name="OrderListReport" id="54" description="Private, not numbered, to all sessions of the account. A list of orders has begun, or all its orders have ended. Their ids follow each other from firstOrderId on">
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
  <sbe:message name="TransferRow" id="73" description="Answer to a Query for transfers: one that is open on the source, or one that the target has refused and the source has not settled">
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
  <sbe:message name="TransferPair" id="74" description="Answer to a Query for transfers: the numbers of this cluster and another one">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="lastSent" id="3" type="uint64"/>
    <field name="settledSent" id="4" type="uint64" description="This cluster has finished all its transfers up to this number"/>
    <field name="lastReceived" id="5" type="uint64"/>
    <field name="settledReceived" id="6" type="uint64" description="The other cluster had finished all up to this number, as last heard"/>
    <field name="openCount" id="7" type="uint32"/>
    <field name="refusedCount" id="8" type="uint32"/>
    <data name="cluster" id="9" type="varString"/>
  </sbe:message>

  <!-- ============================== moves of symbols between clusters ============================== -->
  <sbe:message name="MoveSymbol" id="27" description="A step of a move, on the source or on the target. EXPORT_AHEAD: copies are made while the source trades. EXPORT_SYMBOL freezes the symbol on the source. OPEN_IMPORTED opens it on the target, which decides the move. IMPORT_BACK: the target never opens it. EXPORT_BACK opens it on the source again. EXPORT_DONE: the source forgets its orders">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="Of the move. Each move of a symbol has a higher one"/>
    <field name="hash" id="3" type="uint64" description="OPEN_IMPORTED: of all parts, as the source has answered to EXPORT_SYMBOL"/>
    <field name="parts" id="4" type="uint32" description="OPEN_IMPORTED: how many there are"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="step" id="6" type="MoveStep"/>
    <field name="reserved8" id="7" type="uint8"/>
    <field name="reserved16" id="8" type="uint16"/>
    <field name="reserved32" id="9" type="uint32"/>
    <data name="cluster" id="10" type="varString" description="The other cluster"/>
  </sbe:message>
  <sbe:message name="ImportChunk" id="28" description="The symbol's definition, its filters, or an open order, for the target. It replaces what came before">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="Of the move"/>
    <field name="symbol" id="3" type="uint32"/>
    <field name="copier" id="4" type="uint32" description="Who copies the symbol. Only the last one that has sent a definition may send other parts"/>
    <field name="part" id="5" type="Part160"/>
  </sbe:message>
  <sbe:message name="ImportAhead" id="29" description="A piece of a row of history, or the first result of a request, for the target of a move. Results may come in any order and again">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="copier" id="3" type="uint32" description="As in ImportChunk, for history"/>
    <field name="part" id="4" type="Part160"/>
  </sbe:message>
  <sbe:message name="MoveReport" id="53" description="Answer to the commands of moves: what this log says of the symbol after the command">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64" description="Of the symbol's last move in this log"/>
    <field name="hash" id="4" type="uint64" description="FROZEN: of the parts"/>
    <field name="parts" id="5" type="uint32" description="FROZEN: how many there are. COMING: how many were taken. AWAY: orders that are still to be removed"/>
    <field name="symbol" id="6" type="uint32"/>
    <field name="role" id="7" type="SymbolRole"/>
    <field name="reserved8" id="8" type="uint8"/>
    <field name="reason" id="9" type="RejectReason" description="Why a part was refused"/>
    <field name="copier" id="10" type="uint32" description="COMING: who copies the symbol"/>
    <field name="copied" id="11" type="int64" description="COMING: what the source had at this position of its log has arrived"/>
    <data name="cluster" id="12" type="varString" description="The other cluster of that move"/>
  </sbe:message>
  <sbe:message name="SymbolPart" id="75" description="Answer to a Query for the parts of a symbol, or for the first results of requests. Also a piece of a row of history that has come from another cluster">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="place" id="3" type="uint64" description="A Query with this number as afterOrderId goes on behind this row"/>
    <field name="part" id="4" type="Part160"/>
  </sbe:message>

  <!-- ============================== perpetual contracts ============================== -->
  <sbe:message name="SetContract" id="33" description="Makes a symbol without orders a perpetual contract, or gives a contract new terms. Its money is the quote asset, which must have the scale 8">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="firstMark" id="2" type="int64" description="Until the index lives for the first time: in 1e-8 of the quote asset. Later it has no effect"/>
    <field name="fundAccount" id="3" type="uint64" description="Id of a new account, which shows the trades of the contract's insurance fund. Later it has no effect"/>
    <field name="fundingInterest" id="4" type="int64" description="The funding rate while the premium is small, in 1e-8"/>
    <field name="fundingCap" id="5" type="int64" description="The largest funding rate of either sign, in 1e-8"/>
    <field name="symbol" id="6" type="uint32"/>
    <field name="liquidationFeePpm" id="7" type="int32"/>
    <field name="fundingHours" id="8" type="uint16" description="Between two fundings; divides 24"/>
    <field name="reserved16" id="9" type="uint16"/>
    <field name="reserved32" id="10" type="uint32"/>
    <field name="tiers" id="11" type="Tiers192" description="TierRows of src/protocol/contracts.h; zeros after the last one"/>
    <field name="feeds" id="12" type="Feeds72" description="FeedRows of src/protocol/contracts.h; zeros after the last one"/>
  </sbe:message>
  <sbe:message name="PostPrice" id="34" description="What the feed, which is the account in the header, says about the price of a contract">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="number" id="2" type="uint64" description="Above that of the feed's last price of this contract"/>
    <field name="feedTimeNs" id="3" type="int64"/>
    <field name="price" id="4" type="int64" description="In 1e-8 of the quote asset"/>
    <field name="symbol" id="5" type="uint32"/>
    <field name="reserved" id="6" type="uint32"/>
  </sbe:message>
  <sbe:message name="ChangeHolding" id="35" description="Changes how the account holds contracts. LEVERAGE: value. MARGIN_TYPE: 1 is isolated, 0 cross. POSITION_MODE: 1 is hedge mode, 0 one-way mode. MARGIN: an amount for the isolated holding, or back from it. WALLET: an amount from the free balance into the futures wallet, or back. FUND: an amount from the futures wallet for the contract's insurance fund">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="value" id="2" type="int64"/>
    <field name="symbol" id="3" type="uint32" description="POSITION_MODE and WALLET need none"/>
    <field name="change" id="4" type="HoldingChange"/>
    <field name="side" id="5" type="HoldingSide" description="Only for MARGIN"/>
    <field name="reserved16" id="6" type="uint16"/>
  </sbe:message>
  <sbe:message name="DelistContract" id="36" description="Closes a contract for ever. For 30 minutes orders may only reduce holdings; then the engine closes them all at the mean index of this time">
    <field name="header" id="1" type="CommandHeader"/>
    <field name="symbol" id="2" type="uint32"/>
    <field name="reserved" id="3" type="uint32"/>
  </sbe:message>
  <sbe:message name="HoldingUpdate" id="58" description="Private, not numbered. A holding, or the futures wallet, after a change. Answer to ChangeHolding">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="The futures wallet without isolated margins"/>
    <field name="quantity" id="4" type="int64" description="Below 0: short"/>
    <field name="cost" id="5" type="int64" description="What the quantity was bought for, or sold for (below 0)"/>
    <field name="isolatedMargin" id="6" type="int64"/>
    <field name="allIsolated" id="18" type="int64" description="The isolated margins of all holdings of the account"/>
    <field name="profit" id="7" type="int64" description="Realised by the change"/>
    <field name="amount" id="8" type="int64" description="What the change has brought besides: fees and transfers. Below 0: paid"/>
    <field name="funding" id="14" type="int64" description="Funding that was booked with the change. Below 0: paid"/>
    <field name="closedQuantity" id="15" type="int64" description="Of TAKEOVER, DELEVERAGING and DELISTING; below 0: it was short"/>
    <field name="closedNotional" id="16" type="int64" description="For which it was closed"/>
    <field name="tradeId" id="17" type="uint64" description="Of TRADE"/>
    <field name="leverage" id="9" type="int32"/>
    <field name="change" id="10" type="HoldingChange"/>
    <field name="side" id="11" type="HoldingSide"/>
    <field name="isIsolated" id="12" type="uint8"/>
    <field name="isHedged" id="13" type="uint8" description="The account's position mode"/>
    <data name="totals" id="19" type="varString" description="Since rules 7: the profits that the holding has realised since it was opened, without fees and funding (int64). If that is 0 it is left out, together with its length byte"/>
  </sbe:message>
  <sbe:message name="MarkPrice" id="59" description="Public, not numbered, once a second. Prices and rates in 1e-8">
    <field name="header" id="1" type="EventHeader"/>
    <field name="mark" id="2" type="int64"/>
    <field name="index" id="3" type="int64" description="0: there was none yet"/>
    <field name="fundingRate" id="4" type="int64" description="The last one"/>
    <field name="nextFundingRate" id="5" type="int64" description="What the next one will be if the premium stays as it was on average"/>
    <field name="nextFundingNs" id="6" type="int64"/>
    <field name="premium" id="11" type="int64" description="The sample of this second, if it has one"/>
    <field name="openInterest" id="12" type="int64" description="The quantity of all long holdings"/>
    <field name="fundEquity" id="13" type="int64" description="Of the contract's insurance fund, at the mark"/>
    <field name="fundQuantity" id="14" type="int64" description="What the fund has taken over and still holds; below 0: short"/>
    <field name="isStale" id="7" type="uint8" description="1: too few feeds live, so nobody is liquidated, and orders may only reduce holdings"/>
    <field name="isFunded" id="8" type="uint8" description="1: fundingRate was due in this second"/>
    <field name="hasPremium" id="9" type="uint8"/>
    <field name="isBehind" id="15" type="uint8" description="1: the liquidations of the second before were not finished in it"/>
    <field name="reserved32" id="10" type="uint32"/>
  </sbe:message>
  <sbe:message name="ContractDefinition" id="60" description="The terms of a perpetual contract, after its SymbolDefinition. Answer to SetContract and DelistContract">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="fundAccount" id="3" type="uint64"/>
    <field name="fundingInterest" id="4" type="int64"/>
    <field name="fundingCap" id="5" type="int64"/>
    <field name="closesNs" id="6" type="int64" description="When a delisted contract is closed; 0: it is not delisted"/>
    <field name="symbol" id="7" type="uint32"/>
    <field name="liquidationFeePpm" id="8" type="int32"/>
    <field name="fundingHours" id="9" type="uint16"/>
    <field name="reserved16" id="10" type="uint16"/>
    <field name="reserved32" id="11" type="uint32"/>
    <field name="tiers" id="12" type="Tiers192"/>
    <field name="feeds" id="13" type="Feeds72"/>
  </sbe:message>
  <sbe:message name="PricePosted" id="61" description="Private, not numbered. Answer to PostPrice">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="number" id="3" type="uint64"/>
  </sbe:message>
  <sbe:message name="MarginCall" id="62" description="Private, not numbered. The equity of a holding's scope has fallen to 5/4 of its maintenance margin. One for each holding of the scope">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="The futures wallet without isolated margins"/>
    <field name="quantity" id="4" type="int64" description="Below 0: short"/>
    <field name="isolatedMargin" id="5" type="int64"/>
    <field name="mark" id="6" type="int64"/>
    <field name="profit" id="7" type="int64" description="Not realised"/>
    <field name="maintenanceMargin" id="8" type="int64"/>
    <field name="side" id="9" type="HoldingSide"/>
    <field name="isIsolated" id="10" type="uint8"/>
    <field name="reserved16" id="11" type="uint16"/>
    <field name="reserved32" id="12" type="uint32"/>
  </sbe:message>
  <sbe:message name="HoldingRow" id="76" description="Answer to a Query for holdings: what the account has of a contract on one side, and what this means at the mark. Amounts and prices in 1e-8 of the quote asset">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="quantity" id="3" type="int64"/>
    <field name="cost" id="4" type="int64"/>
    <field name="averagePrice" id="5" type="int64"/>
    <field name="isolatedMargin" id="6" type="int64"/>
    <field name="mark" id="7" type="int64"/>
    <field name="value" id="8" type="int64" description="At the mark; below 0: short"/>
    <field name="profit" id="9" type="int64" description="Not realised"/>
    <field name="initialMargin" id="10" type="int64" description="Of the holding without orders"/>
    <field name="orderMargin" id="11" type="int64"/>
    <field name="maintenanceMargin" id="12" type="int64"/>
    <field name="liquidationPrice" id="13" type="int64" description="0: there is none"/>
    <field name="openBuys" id="14" type="int64" description="Notional of open orders that may open or increase a holding"/>
    <field name="openSells" id="15" type="int64"/>
    <field name="leverage" id="16" type="int32"/>
    <field name="side" id="17" type="HoldingSide"/>
    <field name="isIsolated" id="18" type="uint8"/>
    <field name="deleveragingRank" id="19" type="uint8" description="0 to 4: how near the holding is to those that would be deleveraged first"/>
    <field name="reserved8" id="20" type="uint8"/>
  </sbe:message>
  <sbe:message name="FuturesWalletRow" id="77" description="Answer to a Query for holdings: the account's futures wallet, in the asset of all contracts">
    <field name="header" id="1" type="EventHeader"/>
    <field name="reply" id="2" type="ReplyHeader"/>
    <field name="wallet" id="3" type="int64" description="Without isolated margins"/>
    <field name="available" id="4" type="int64" description="For new orders"/>
    <field name="withdrawable" id="5" type="int64"/>
    <field name="asset" id="6" type="uint32"/>
    <field name="isHedged" id="7" type="uint8"/>
    <field name="reserved8" id="8" type="uint8"/>
    <field name="reserved16" id="9" type="uint16"/>
  </sbe:message>
</sbe:messageSchema>
