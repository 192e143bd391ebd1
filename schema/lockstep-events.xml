<?xml version="1.0" encoding="UTF-8"?>
<!-- The event stream: see docs/events.md. include/lockstep/events.h describes each field. Generated: src/event_format/README.md says how. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="lockstep.events" id="7100" version="0" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="Text">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="Decimal">
      <type name="mantissa" primitiveType="int64"/>
      <type name="exponent" primitiveType="int8"/>
    </composite>
    <enum name="Boolean" encodingType="uint8">
      <validValue name="FALSE">0</validValue>
      <validValue name="TRUE">1</validValue>
    </enum>
    <enum name="OrderChange" encodingType="uint8">
      <validValue name="NEW">1</validValue>
      <validValue name="TRADE">2</validValue>
      <validValue name="CANCELED">3</validValue>
      <validValue name="REPLACED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="TRADE_PREVENTION">6</validValue>
      <validValue name="STATUS">7</validValue>
    </enum>
    <enum name="OrderStatus" encodingType="uint8">
      <validValue name="NEW">1</validValue>
      <validValue name="PARTIALLY_FILLED">2</validValue>
      <validValue name="FILLED">3</validValue>
      <validValue name="CANCELED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="EXPIRED_IN_MATCH">6</validValue>
      <validValue name="REJECTED">7</validValue>
      <validValue name="PENDING_NEW">8</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8">
      <validValue name="LIMIT">1</validValue>
      <validValue name="MARKET">2</validValue>
      <validValue name="LIMIT_MAKER">3</validValue>
      <validValue name="STOP_LOSS">4</validValue>
      <validValue name="STOP_LOSS_LIMIT">5</validValue>
      <validValue name="TAKE_PROFIT">6</validValue>
      <validValue name="TAKE_PROFIT_LIMIT">7</validValue>
    </enum>
    <enum name="PositionSide" encodingType="uint8">
      <validValue name="BOTH">0</validValue>
      <validValue name="LONG">1</validValue>
      <validValue name="SHORT">2</validValue>
    </enum>
    <enum name="Side" encodingType="uint8">
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8">
      <validValue name="GTC">1</validValue>
      <validValue name="IOC">2</validValue>
      <validValue name="FOK">3</validValue>
      <validValue name="GTD">4</validValue>
    </enum>
    <enum name="Wallet" encodingType="uint8">
      <validValue name="SPOT">1</validValue>
      <validValue name="FUTURES">2</validValue>
    </enum>
  </types>
  <sbe:message name="StateBegin" id="1">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="StateEnd" id="2">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
  </sbe:message>
  <sbe:message name="Asset" id="3">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="assetId" id="3" type="uint64"/>
    <field name="decimals" id="4" type="int64"/>
    <data name="asset" id="5" type="Text"/>
  </sbe:message>
  <sbe:message name="Symbol" id="4">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="makerFee" id="3" type="Decimal"/>
    <field name="takerFee" id="4" type="Decimal"/>
    <field name="isPerpetual" id="5" type="Boolean"/>
    <data name="symbol" id="6" type="Text"/>
    <data name="baseAsset" id="7" type="Text"/>
    <data name="quoteAsset" id="8" type="Text"/>
    <data name="status" id="9" type="Text"/>
  </sbe:message>
  <sbe:message name="Account" id="5">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="isFrozen" id="4" type="Boolean"/>
  </sbe:message>
  <sbe:message name="Order" id="6">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="customer" id="4" type="uint64"/>
    <field name="orderId" id="5" type="uint64"/>
    <field name="version" id="6" type="uint64"/>
    <field name="listId" id="7" type="uint64"/>
    <field name="createdNs" id="8" type="int64"/>
    <field name="price" id="9" type="Decimal"/>
    <field name="stopPrice" id="10" type="Decimal"/>
    <field name="quantity" id="11" type="Decimal"/>
    <field name="openQuantity" id="12" type="Decimal"/>
    <field name="executedQuantity" id="13" type="Decimal"/>
    <field name="executedQuote" id="14" type="Decimal"/>
    <field name="change" id="15" type="OrderChange"/>
    <field name="status" id="16" type="OrderStatus"/>
    <field name="side" id="17" type="Side"/>
    <field name="orderType" id="18" type="OrderType"/>
    <field name="timeInForce" id="19" type="TimeInForce"/>
    <field name="isLiquidation" id="20" type="Boolean"/>
    <data name="symbol" id="21" type="Text"/>
    <data name="clientOrderId" id="22" type="Text"/>
    <data name="reason" id="23" type="Text"/>
  </sbe:message>
  <sbe:message name="Trade" id="7">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="tradeId" id="3" type="uint64"/>
    <field name="buyer" id="4" type="uint64"/>
    <field name="buyerCustomer" id="5" type="uint64"/>
    <field name="buyOrderId" id="6" type="uint64"/>
    <field name="seller" id="7" type="uint64"/>
    <field name="sellerCustomer" id="8" type="uint64"/>
    <field name="sellOrderId" id="9" type="uint64"/>
    <field name="price" id="10" type="Decimal"/>
    <field name="quantity" id="11" type="Decimal"/>
    <field name="quoteQuantity" id="12" type="Decimal"/>
    <field name="buyerFee" id="13" type="Decimal"/>
    <field name="sellerFee" id="14" type="Decimal"/>
    <field name="takerSide" id="15" type="Side"/>
    <data name="symbol" id="16" type="Text"/>
    <data name="buyerFeeAsset" id="17" type="Text"/>
    <data name="sellerFeeAsset" id="18" type="Text"/>
  </sbe:message>
  <sbe:message name="Balance" id="8">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="assetId" id="4" type="uint64"/>
    <field name="free" id="5" type="Decimal"/>
    <field name="locked" id="6" type="Decimal"/>
    <field name="wallet" id="7" type="Wallet"/>
    <data name="asset" id="8" type="Text"/>
  </sbe:message>
  <sbe:message name="Position" id="9">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="tradeId" id="4" type="uint64"/>
    <field name="leverage" id="5" type="int64"/>
    <field name="quantity" id="6" type="Decimal"/>
    <field name="cost" id="7" type="Decimal"/>
    <field name="isolatedMargin" id="8" type="Decimal"/>
    <field name="realisedPnl" id="9" type="Decimal"/>
    <field name="funding" id="10" type="Decimal"/>
    <field name="amount" id="11" type="Decimal"/>
    <field name="positionSide" id="12" type="PositionSide"/>
    <field name="isIsolated" id="13" type="Boolean"/>
    <data name="symbol" id="14" type="Text"/>
    <data name="change" id="15" type="Text"/>
  </sbe:message>
  <sbe:message name="Payment" id="10">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="paymentId" id="4" type="uint64"/>
    <field name="receiver" id="5" type="uint64"/>
    <field name="amount" id="6" type="Decimal"/>
    <field name="fee" id="7" type="Decimal"/>
    <data name="asset" id="8" type="Text"/>
    <data name="kind" id="9" type="Text"/>
    <data name="state" id="10" type="Text"/>
    <data name="network" id="11" type="Text"/>
    <data name="address" id="12" type="Text"/>
    <data name="tag" id="13" type="Text"/>
    <data name="externalId" id="14" type="Text"/>
    <data name="clientId" id="15" type="Text"/>
  </sbe:message>
  <sbe:message name="Posting" id="11">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <field name="reference" id="4" type="uint64"/>
    <field name="amount" id="5" type="Decimal"/>
    <data name="asset" id="6" type="Text"/>
    <data name="book" id="7" type="Text"/>
    <data name="counterBook" id="8" type="Text"/>
    <data name="reason" id="9" type="Text"/>
    <data name="note" id="10" type="Text"/>
  </sbe:message>
  <sbe:message name="Action" id="12">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="account" id="3" type="uint64"/>
    <data name="action" id="4" type="Text"/>
    <data name="result" id="5" type="Text"/>
    <data name="command" id="6" type="Text"/>
  </sbe:message>
  <sbe:message name="Migration" id="13">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="number" id="3" type="uint64"/>
    <field name="hasLeft" id="4" type="Boolean"/>
    <data name="symbol" id="5" type="Text"/>
    <data name="cluster" id="6" type="Text"/>
  </sbe:message>
  <sbe:message name="Timeline" id="14">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="timeline" id="3" type="uint64"/>
    <field name="lostAfter" id="4" type="int64"/>
    <data name="cause" id="5" type="Text"/>
  </sbe:message>
  <sbe:message name="Cursor" id="15">
    <field name="position" id="1" type="int64"/>
    <field name="timeNs" id="2" type="int64"/>
    <field name="isComplete" id="3" type="Boolean"/>
    <field name="isCaughtUp" id="4" type="Boolean"/>
    <data name="cursor" id="5" type="Text"/>
    <data name="cluster" id="6" type="Text"/>
  </sbe:message>
</sbe:messageSchema>
