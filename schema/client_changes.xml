<?xml version="1.0" encoding="UTF-8"?>
<!--
  How version 2 differs from lockstep.xml. tools/checks/client_schema.py makes lockstep-client.xml from the two files.

  A child of a message or a composite changes the member that has its name, or the member that it "replaces". Any other child is appended, and
  "drop" removes members. "include" stands for the children of a set. src/protocol/wire must translate every message whose bytes change.
-->
<changes>
  <!-- Every message of lockstep.xml has exactly one sender. -->
  <sender name="client">
    NewOrder CancelOrder CancelAll CancelAllAfter AmendOrder ReplaceOrder CancelReplace PlaceOrderList CancelOrderList PostPrice ChangeHolding
    TransferOut InternalTransfer CreateAsset CreateSymbol SetSymbolStatus SetSymbolRules CreateAccount SetAccountStatus Deposit Withdraw SetFeeTier
    SetAccountTerms SetContract DelistContract Query Logon Logout ResendRequest Subscribe FeedResendRequest
  </sender>
  <sender name="server">
    ExecutionReport OrderListReport Reject BalanceUpdate CancelAllReport RequestReplayed AssetDefinition SymbolDefinition AccountDefinition FeeTier
    AccountTerms HoldingUpdate ContractDefinition PricePosted MarginCall TransferReport PaymentReport BalanceRow HoldingRow FuturesWalletRow TransferRow
    TransferPair QueryEnd Challenge LogonAck SessionReject ResendEnd Redirect NewLeaderEvent SubscribeAck FeedResendEnd Trade BookUpdate DepthUpdate
    BookSnapshot StatusUpdate MarkPriceUpdate FeedPacket
  </sender>
  <sender name="both">Heartbeat</sender>
  <sender name="internal">
    RenameAsset DelistSymbol Tick SetPoolSizes ActivateRules RulesActivated EntryHeader BatchEnd LeadershipTerm AuctionReport MarkPrice TransferIn
    TransferDone TransferBack FundsMissing MoveSymbol ImportChunk ImportAhead MoveReport SymbolPart SetCustodyTerms AddDepositAddress
    AssignDepositAddress ListWithdrawalAddress CreditDeposit RequestWithdrawal AdvanceWithdrawal CollectFunds ClosePositions SetNetworkRules
    ChangeDepositAddress CreditExactDeposit ReverseDeposit ApproveDeposit CustodyTerms NetworkRules CustodyBalance AddressReport Posting HouseFunds
    PositionsClosed MarginRow OpenInterestRow ApproveOpening CreditOpening SetDepositCutoff OpeningReport SessionStep SessionEvent CommitRecords
    TimelineStep TimelineReport TimelineRow CopyTerm TermRow ApproveAction
  </sender>

  <types>
    <composite name="varBytes" description="At most 254 bytes">
      <type name="length" primitiveType="uint8" maxValue="254"/>
      <type name="varData" primitiveType="uint8" length="0"/>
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

  <set name="order terms">
    <drop names="terms"/>
    <field name="stopPrice" type="int64" description="The trigger price of a STOP_LOSS or TAKE_PROFIT type, or the activation price of a trailing stop"/>
    <field name="displayQuantity" type="int64" description="Makes an iceberg: the most that the book shows at a time"/>
    <field name="expireTimeSeconds" type="int64" description="Contracts: makes a GTC order good till this Unix time (GTD)"/>
    <field name="strategyId" type="int64" description="Spot: the client's own label, like strategyType"/>
    <field name="strategyType" type="int64"/>
    <field name="trailingDelta" type="uint32" description="Makes a STOP_LOSS or TAKE_PROFIT type a trailing stop. In basis points"/>
    <field name="pegType" type="PegType"/>
    <field name="pegOffset" type="uint8" description="Price levels away from the best price, at most 100"/>
    <field name="holdingSide" type="HoldingSide" description="Contracts: the position side"/>
    <field name="reduceOnly" type="uint8" description="Contracts: 1 if the order may only reduce the position"/>
    <field name="triggerOnMark" type="uint8" description="Contracts: 1 if the mark price triggers the order, and not the last price"/>
    <field name="postOnly" type="uint8" description="Contracts: 1 if a conditional order triggers as a LIMIT_MAKER"/>
    <field name="priceProtect" type="uint8" description="Contracts: 1 if a conditional order expires when it triggers far from the mark price"/>
    <field name="endsWithPosition" type="uint8" description="Contracts: 1 if a conditional order is cancelled once there is nothing left to reduce"/>
  </set>
  <set name="symbol limits">
    <field name="maxPosition" type="int64" description="An account's balance plus its open buy orders, in lots. This limit and the next three apply to each account; 0: no limit"/>
    <field name="maxTriggerOrders" type="uint32"/>
    <field name="maxIcebergs" type="uint32"/>
    <field name="maxOrderLists" type="uint32"/>
  </set>
  <set name="contract tables">
    <drop names="tiers feeds"/>
    <group name="tiers" dimensionType="groupSizeEncoding" description="At most 12 margin tiers">
      <field name="notionalFloor" type="int64" description="The tier applies from this position notional on"/>
      <field name="maxLeverage" type="int32"/>
      <field name="maintenanceMarginPpm" type="int32"/>
    </group>
    <group name="feeds" dimensionType="groupSizeEncoding" description="At most 9 price feeds of the index">
      <field name="account" type="uint32" description="The account that posts the prices"/>
      <field name="weight" type="uint16"/>
      <field name="isOwnMarket" type="uint16"/>
    </group>
  </set>

  <!-- These changes keep the bytes. -->
  <type name="Challenge32" maxValue="255"/>
  <type name="Mac32" maxValue="255"/>
  <composite name="EventHeader">
    <type name="commandIndex" maxValue="65535" description="65535: no command of this log entry caused the event"/>
    <type name="flags" description="1: the last event of its command. 4: the HoldingUpdate of a takeover or deleveraging"/>
  </composite>
  <composite name="ListedOrder">
    <ref name="side" type="Side"/>
    <ref name="orderType" type="OrderType"/>
    <ref name="timeInForce" type="TimeInForce"/>
    <ref name="selfTradePrevention" type="SelfTradePrevention"/>
  </composite>
  <message name="Logon">
    <data name="signature" type="varBytes" description="A 64-byte Ed25519 signature (RFC 8032), or empty"/>
  </message>
  <message name="CancelAll">
    <field name="orderGroup" replaces="reserved16" type="OrderGroup" description=""/>
  </message>
  <message name="Query">
    <field name="kind" type="QueryKind"/>
  </message>
  <message name="TransferOut">
    <field name="reserved8" description=""/>
  </message>
  <message name="InternalTransfer">
    <field name="sourceAccount" replaces="reserved" description="The sub-account that pays; 0: the main account pays"/>
  </message>
  <message name="AssetDefinition">
    <field name="isFormerName" replaces="reserved8"/>
  </message>

  <!-- These messages are translated. -->
  <message name="NewOrder" description="Places an order. MARKET requires exactly one of quantity and quoteQuantity; the other types require quantity. The types with LIMIT in their name require a price or a peg">
    <include set="order terms"/>
  </message>
  <message name="CancelOrder">
    <field name="restriction" replaces="reserved" type="CancelRestriction" description=""/>
  </message>
  <message name="CancelReplace">
    <field name="restriction" replaces="reserved8" type="CancelRestriction" description=""/>
    <include set="order terms"/>
  </message>
  <message name="ReplaceOrder">
    <field name="pegType" replaces="peg" type="PegType" description="Contracts: with newPrice 0, pegType and pegOffset name the book level that gives the new price"/>
    <field name="pegOffset" replaces="reserved"/>
    <data name="clientOrderId" description="The order's new client order id, or empty. With it, an order that only shrinks keeps its queue position"/>
  </message>
  <message name="PlaceOrderList">
    <drop names="workingPeg firstPeg secondPeg reserved8 labels"/>
    <field name="workingPegType" type="PegType"/>
    <field name="workingPegOffset" type="uint8"/>
    <field name="firstPegType" type="PegType"/>
    <field name="firstPegOffset" type="uint8"/>
    <field name="secondPegType" type="PegType"/>
    <field name="secondPegOffset" type="uint8"/>
    <field name="workingStrategyId" type="int64"/>
    <field name="workingStrategyType" type="int64"/>
    <field name="firstStrategyId" type="int64"/>
    <field name="firstStrategyType" type="int64"/>
    <field name="secondStrategyId" type="int64"/>
    <field name="secondStrategyType" type="int64"/>
  </message>
  <message name="CreateSymbol">
    <drop names="limits"/>
    <include set="symbol limits"/>
  </message>
  <message name="SetSymbolRules">
    <drop names="limits"/>
    <include set="symbol limits"/>
  </message>
  <message name="SetContract">
    <include set="contract tables"/>
  </message>
  <message name="ExecutionReport">
    <include set="order terms"/>
    <field name="isContract" type="uint8"/>
    <field name="isForced" type="uint8" description="Contracts: 1 if a liquidation or an insurance fund placed the order"/>
    <field name="reserved16" type="uint16"/>
    <field name="orderListId" type="uint64"/>
    <field name="workingNs" type="int64" description="When a conditional or pending order started working; 0: not yet"/>
    <field name="trailingNs" type="int64" description="When a trailing stop started trailing; 0: not yet"/>
    <field name="pegLimitPrice" type="int64" description="The price in the command of a pegged order"/>
    <field name="linkedOrderId" type="uint64" description="Contracts: links a conditional order and the order that it became, both ways"/>
    <field name="profit" type="int64" description="Contracts: the PnL that this trade realised"/>
    <field name="openBuys" type="int64" description="Contracts: the notional of the account's resting buy orders that may open a position, without the incoming order"/>
    <field name="openSells" type="int64"/>
  </message>
  <message name="SymbolDefinition">
    <field name="delistNs" type="int64" description="When the symbol is delisted; 0: never"/>
    <include set="symbol limits"/>
    <data name="limits" type="varBytes" description="Skip it. Only the UDP feed fills it, for receivers of version 1"/>
  </message>
  <message name="AccountTerms">
    <drop names="futuresFees"/>
    <field name="futuresMakerFeePpm" type="int32"/>
    <field name="futuresTakerFeePpm" type="int32"/>
    <field name="hasOwnFuturesFees" type="uint8" description="0: the contracts' own fees apply"/>
  </message>
  <message name="HoldingUpdate">
    <drop names="totals"/>
    <field name="totalProfit" type="int64" description="The position's realised PnL since it was opened, excluding fees and funding"/>
  </message>
  <message name="ContractDefinition">
    <include set="contract tables"/>
  </message>
</changes>
