<?xml version="1.0" encoding="UTF-8"?>
<!-- The requests that the gateway reads in Binance's dialect. Clients of that dialect keep using Binance's own dictionaries. -->
<fix type="FIX" major="4" minor="4" servicepack="0">
  <header>
    <field name="BeginString" required="Y"/>
    <field name="BodyLength" required="Y"/>
    <field name="MsgType" required="Y"/>
    <field name="SenderCompID" required="Y"/>
    <field name="TargetCompID" required="Y"/>
    <field name="MsgSeqNum" required="Y"/>
    <field name="SendingTime" required="Y"/>
    <field name="RecvWindow" required="N"/>
  </header>
  <trailer>
    <field name="CheckSum" required="Y"/>
  </trailer>
  <messages>
    <message name="Heartbeat" msgtype="0" msgcat="admin">
      <field name="TestReqID" required="N"/>
    </message>
    <message name="TestRequest" msgtype="1" msgcat="admin">
      <field name="TestReqID" required="Y"/>
    </message>
    <message name="Reject" msgtype="3" msgcat="admin">
      <field name="RefSeqNum" required="N"/>
      <field name="RefTagID" required="N"/>
      <field name="RefMsgType" required="N"/>
      <field name="SessionRejectReason" required="N"/>
      <field name="ErrorCode" required="N"/>
      <field name="Text" required="N"/>
    </message>
    <message name="Logout" msgtype="5" msgcat="admin">
      <field name="Text" required="N"/>
    </message>
    <message name="Logon" msgtype="A" msgcat="admin">
      <field name="EncryptMethod" required="N"/>
      <field name="HeartBtInt" required="Y"/>
      <field name="RawDataLength" required="N"/>
      <field name="RawData" required="N"/>
      <field name="ResetSeqNumFlag" required="N"/>
      <field name="Username" required="N"/>
      <field name="MessageHandling" required="N"/>
      <field name="ResponseMode" required="N"/>
      <field name="ExecutionReportType" required="N"/>
      <field name="DropCopyFlag" required="N"/>
      <field name="Password" required="N"/>
    </message>
    <message name="NewOrderSingle" msgtype="D" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrderQty" required="N"/>
      <field name="OrdType" required="Y"/>
      <field name="ExecInst" required="N"/>
      <field name="Price" required="N"/>
      <field name="TriggerType" required="N"/>
      <field name="TriggerAction" required="N"/>
      <field name="TriggerPrice" required="N"/>
      <field name="TriggerPriceType" required="N"/>
      <field name="TriggerPriceDirection" required="N"/>
      <field name="TriggerTrailingDeltaBips" required="N"/>
      <field name="PegOffsetValue" required="N"/>
      <field name="PegPriceType" required="N"/>
      <field name="PegMoveType" required="N"/>
      <field name="PegOffsetType" required="N"/>
      <field name="Side" required="Y"/>
      <field name="Symbol" required="Y"/>
      <field name="TimeInForce" required="N"/>
      <field name="MaxFloor" required="N"/>
      <field name="CashOrderQty" required="N"/>
      <field name="TargetStrategy" required="N"/>
      <field name="StrategyID" required="N"/>
      <field name="SelfTradePreventionMode" required="N"/>
      <field name="SOR" required="N"/>
    </message>
    <message name="NewOrderList" msgtype="E" msgcat="app">
      <field name="ClListID" required="Y"/>
      <field name="ContingencyType" required="Y"/>
      <field name="OPO" required="N"/>
      <group name="NoOrders" required="N">
        <field name="ClOrdID" required="Y"/>
        <field name="OrderQty" required="N"/>
        <field name="OrdType" required="Y"/>
        <field name="ExecInst" required="N"/>
        <field name="Price" required="N"/>
        <field name="TriggerType" required="N"/>
        <field name="TriggerAction" required="N"/>
        <field name="TriggerPrice" required="N"/>
        <field name="TriggerPriceType" required="N"/>
        <field name="TriggerPriceDirection" required="N"/>
        <field name="TriggerTrailingDeltaBips" required="N"/>
        <field name="PegOffsetValue" required="N"/>
        <field name="PegPriceType" required="N"/>
        <field name="PegMoveType" required="N"/>
        <field name="PegOffsetType" required="N"/>
        <field name="Side" required="Y"/>
        <field name="Symbol" required="Y"/>
        <field name="TimeInForce" required="N"/>
        <field name="MaxFloor" required="N"/>
        <field name="CashOrderQty" required="N"/>
        <field name="TargetStrategy" required="N"/>
        <field name="StrategyID" required="N"/>
        <field name="SelfTradePreventionMode" required="N"/>
        <group name="NoListTriggeringInstructions" required="N">
          <field name="ListTriggerType" required="Y"/>
          <field name="ListTriggerTriggerIndex" required="Y"/>
          <field name="ListTriggerAction" required="Y"/>
        </group>
      </group>
    </message>
    <message name="OrderCancelRequest" msgtype="F" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="OrigClListID" required="N"/>
      <field name="ListID" required="N"/>
      <field name="Symbol" required="Y"/>
      <field name="CancelRestrictions" required="N"/>
    </message>
    <message name="OrderMassCancelRequest" msgtype="q" msgcat="app">
      <field name="Symbol" required="Y"/>
      <field name="ClOrdID" required="Y"/>
      <field name="MassCancelRequestType" required="Y"/>
    </message>
    <message name="CancelAndNewOrder" msgtype="XCN" msgcat="app">
      <field name="CancelReplaceMode" required="Y"/>
      <field name="OrderRateLimitExceededMode" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="CancelClOrdID" required="N"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="CancelRestrictions" required="N"/>
      <field name="ClOrdID" required="Y"/>
      <field name="OrderQty" required="N"/>
      <field name="OrdType" required="Y"/>
      <field name="ExecInst" required="N"/>
      <field name="Price" required="N"/>
      <field name="TriggerType" required="N"/>
      <field name="TriggerAction" required="N"/>
      <field name="TriggerPrice" required="N"/>
      <field name="TriggerPriceType" required="N"/>
      <field name="TriggerPriceDirection" required="N"/>
      <field name="TriggerTrailingDeltaBips" required="N"/>
      <field name="PegOffsetValue" required="N"/>
      <field name="PegPriceType" required="N"/>
      <field name="PegMoveType" required="N"/>
      <field name="PegOffsetType" required="N"/>
      <field name="Side" required="Y"/>
      <field name="Symbol" required="Y"/>
      <field name="TimeInForce" required="N"/>
      <field name="MaxFloor" required="N"/>
      <field name="CashOrderQty" required="N"/>
      <field name="TargetStrategy" required="N"/>
      <field name="StrategyID" required="N"/>
      <field name="SelfTradePreventionMode" required="N"/>
    </message>
    <message name="OrderAmendRequest" msgtype="XAK" msgcat="app">
      <field name="ClOrdID" required="Y"/>
      <field name="OrigClOrdID" required="N"/>
      <field name="OrderID" required="N"/>
      <field name="Symbol" required="Y"/>
      <field name="OrderQty" required="Y"/>
    </message>
    <message name="LimitQuery" msgtype="XLQ" msgcat="app">
      <field name="ReqID" required="Y"/>
    </message>
    <message name="MarketDataRequest" msgtype="V" msgcat="app">
      <field name="MDReqID" required="Y"/>
      <field name="SubscriptionRequestType" required="Y"/>
      <field name="MarketDepth" required="N"/>
      <group name="NoRelatedSym" required="N">
        <field name="Symbol" required="Y"/>
      </group>
      <group name="NoMDEntryTypes" required="N">
        <field name="MDEntryType" required="Y"/>
      </group>
      <field name="AggregatedBook" required="N"/>
    </message>
    <message name="SecurityListRequest" msgtype="x" msgcat="app">
      <field name="SecurityReqID" required="Y"/>
      <field name="SecurityListRequestType" required="Y"/>
      <field name="Symbol" required="N"/>
    </message>
  </messages>
  <components/>
  <fields>
    <field number="8" name="BeginString" type="STRING"/>
    <field number="9" name="BodyLength" type="LENGTH"/>
    <field number="10" name="CheckSum" type="STRING"/>
    <field number="11" name="ClOrdID" type="STRING"/>
    <field number="18" name="ExecInst" type="CHAR">
      <value enum="6"/>
    </field>
    <field number="34" name="MsgSeqNum" type="SEQNUM"/>
    <field number="35" name="MsgType" type="STRING"/>
    <field number="37" name="OrderID" type="INT"/>
    <field number="38" name="OrderQty" type="QTY"/>
    <field number="40" name="OrdType" type="CHAR">
      <value enum="1"/><value enum="2"/><value enum="3"/><value enum="4"/><value enum="P"/>
    </field>
    <field number="41" name="OrigClOrdID" type="STRING"/>
    <field number="44" name="Price" type="PRICE"/>
    <field number="45" name="RefSeqNum" type="INT"/>
    <field number="49" name="SenderCompID" type="STRING"/>
    <field number="52" name="SendingTime" type="UTCTIMESTAMP"/>
    <field number="54" name="Side" type="CHAR">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="55" name="Symbol" type="STRING"/>
    <field number="56" name="TargetCompID" type="STRING"/>
    <field number="58" name="Text" type="STRING"/>
    <field number="59" name="TimeInForce" type="CHAR">
      <value enum="1"/><value enum="3"/><value enum="4"/>
    </field>
    <field number="66" name="ListID" type="INT"/>
    <field number="73" name="NoOrders" type="NUMINGROUP"/>
    <field number="95" name="RawDataLength" type="LENGTH"/>
    <field number="96" name="RawData" type="DATA"/>
    <field number="98" name="EncryptMethod" type="INT">
      <value enum="0"/>
    </field>
    <field number="108" name="HeartBtInt" type="INT"/>
    <field number="111" name="MaxFloor" type="QTY"/>
    <field number="112" name="TestReqID" type="STRING"/>
    <field number="141" name="ResetSeqNumFlag" type="BOOLEAN"/>
    <field number="146" name="NoRelatedSym" type="NUMINGROUP"/>
    <field number="152" name="CashOrderQty" type="QTY"/>
    <field number="211" name="PegOffsetValue" type="FLOAT"/>
    <field number="262" name="MDReqID" type="STRING"/>
    <field number="263" name="SubscriptionRequestType" type="CHAR">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="264" name="MarketDepth" type="INT"/>
    <field number="266" name="AggregatedBook" type="BOOLEAN"/>
    <field number="267" name="NoMDEntryTypes" type="NUMINGROUP"/>
    <field number="269" name="MDEntryType" type="CHAR">
      <value enum="0"/><value enum="1"/><value enum="2"/>
    </field>
    <field number="320" name="SecurityReqID" type="STRING"/>
    <field number="371" name="RefTagID" type="INT"/>
    <field number="372" name="RefMsgType" type="STRING"/>
    <field number="373" name="SessionRejectReason" type="INT"/>
    <field number="530" name="MassCancelRequestType" type="CHAR">
      <value enum="1"/>
    </field>
    <field number="553" name="Username" type="STRING"/>
    <field number="554" name="Password" type="STRING"/>
    <field number="559" name="SecurityListRequestType" type="INT">
      <value enum="0"/><value enum="4"/>
    </field>
    <field number="835" name="PegMoveType" type="INT">
      <value enum="1"/>
    </field>
    <field number="836" name="PegOffsetType" type="CHAR">
      <value enum="3"/>
    </field>
    <field number="847" name="TargetStrategy" type="INT"/>
    <field number="1094" name="PegPriceType" type="CHAR">
      <value enum="4"/><value enum="5"/>
    </field>
    <field number="1100" name="TriggerType" type="CHAR">
      <value enum="4"/>
    </field>
    <field number="1101" name="TriggerAction" type="CHAR">
      <value enum="1"/>
    </field>
    <field number="1102" name="TriggerPrice" type="PRICE"/>
    <field number="1107" name="TriggerPriceType" type="CHAR">
      <value enum="2"/>
    </field>
    <field number="1109" name="TriggerPriceDirection" type="CHAR">
      <value enum="U"/><value enum="D"/>
    </field>
    <field number="1385" name="ContingencyType" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="6136" name="ReqID" type="STRING"/>
    <field number="7940" name="StrategyID" type="INT"/>
    <field number="9406" name="DropCopyFlag" type="BOOLEAN"/>
    <field number="25000" name="RecvWindow" type="FLOAT"/>
    <field number="25001" name="SelfTradePreventionMode" type="CHAR">
      <value enum="1"/><value enum="2"/><value enum="3"/><value enum="4"/><value enum="5"/><value enum="6"/>
    </field>
    <field number="25002" name="CancelRestrictions" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25009" name="TriggerTrailingDeltaBips" type="INT"/>
    <field number="25010" name="NoListTriggeringInstructions" type="NUMINGROUP"/>
    <field number="25011" name="ListTriggerType" type="CHAR">
      <value enum="1"/><value enum="2"/><value enum="3"/>
    </field>
    <field number="25012" name="ListTriggerTriggerIndex" type="INT"/>
    <field number="25013" name="ListTriggerAction" type="CHAR">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25014" name="ClListID" type="STRING"/>
    <field number="25015" name="OrigClListID" type="STRING"/>
    <field number="25016" name="ErrorCode" type="INT"/>
    <field number="25032" name="SOR" type="BOOLEAN"/>
    <field number="25033" name="CancelReplaceMode" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25034" name="CancelClOrdID" type="STRING"/>
    <field number="25035" name="MessageHandling" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25036" name="ResponseMode" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25038" name="OrderRateLimitExceededMode" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25045" name="ExecutionReportType" type="INT">
      <value enum="1"/><value enum="2"/>
    </field>
    <field number="25046" name="OPO" type="BOOLEAN"/>
  </fields>
</fix>
