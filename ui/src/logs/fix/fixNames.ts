import type { FixField } from "./fixMessages";

/** Reads a list of `code:Name`. A name alone has the next number, so `1:Buy Sell` gives Sell the code 2. */
function names(list: string): ReadonlyMap<string, string> {
  const byCode = new Map<string, string>();
  let code = "";
  for (const [, stated, name] of list.matchAll(/(?:(\w+):)?(\w+)/g)) {
    code = stated ?? String(Number(code) + 1);
    byCode.set(code, name);
  }
  return byCode;
}

/** The standard tags of sessions, orders, executions, quotes and market data. */
const TAGS = names(`
  1:Account AdvId AdvRefID AdvSide AdvTransType AvgPx BeginSeqNo BeginString BodyLength CheckSum
  ClOrdID Commission CommType CumQty Currency EndSeqNo ExecID ExecInst ExecRefID ExecTransType
  HandlInst SecurityIDSource IOIID 25:IOIQltyInd IOIRefID IOIQty IOITransType LastCapacity LastMkt
  LastPx LastQty NoLinesOfText MsgSeqNum MsgType NewSeqNo OrderID OrderQty OrdStatus OrdType
  OrigClOrdID OrigTime PossDupFlag Price RefSeqNum RelatdSym Rule80A SecurityID SenderCompID
  SenderSubID 52:SendingTime Quantity Side Symbol TargetCompID TargetSubID Text TimeInForce
  TransactTime Urgency ValidUntilTime SettlType SettlDate SymbolSfx ListID ListSeqNo TotNoOrders
  ListExecInst AllocID AllocTransType RefAllocID NoOrders AvgPxPrecision TradeDate ExecBroker
  PositionEffect NoAllocs AllocAccount AllocQty ProcessCode NoRpts RptSeq CxlQty NoDlvyInst
  87:AllocStatus AllocRejCode Signature SecureDataLen SecureData BrokerOfCredit SignatureLength
  EmailType RawDataLength RawData PossResend EncryptMethod StopPx ExDestination 102:CxlRejReason
  OrdRejReason IOIQualifier 106:Issuer SecurityDesc HeartBtInt ClientID MinQty MaxFloor TestReqID
  ReportToExch LocateReqd OnBehalfOfCompID OnBehalfOfSubID QuoteID NetMoney SettlCurrAmt
  SettlCurrency ForexReq OrigSendingTime GapFillFlag NoExecs 126:ExpireTime DKReason DeliverToCompID
  DeliverToSubID IOINaturalFlag QuoteReqID BidPx OfferPx BidSize OfferSize NoMiscFees MiscFeeAmt
  MiscFeeCurr MiscFeeType PrevClosePx ResetSeqNumFlag SenderLocationID TargetLocationID
  OnBehalfOfLocationID DeliverToLocationID NoRelatedSym Subject Headline URLLink ExecType LeavesQty
  CashOrderQty AllocAvgPx AllocNetMoney SettlCurrFxRate SettlCurrFxRateCalc NumDaysInterest
  AccruedInterestRate AccruedInterestAmt 167:SecurityType EffectiveTime 188:BidSpotRate
  BidForwardPoints OfferSpotRate OfferForwardPoints OrderQty2 SettlDate2 LastSpotRate
  LastForwardPoints 198:SecondaryOrderID 200:MaturityMonthYear PutOrCall StrikePrice
  CoveredOrUncovered CustomerOrFirm MaturityDay OptAttribute SecurityExchange 210:MaxShow
  PegOffsetValue XmlDataLen XmlData 218:Spread 223:CouponRate 231:ContractMultiplier 236:Yield
  262:MDReqID SubscriptionRequestType MarketDepth MDUpdateType AggregatedBook NoMDEntryTypes
  NoMDEntries MDEntryType MDEntryPx MDEntrySize MDEntryDate MDEntryTime TickDirection MDMkt
  QuoteCondition TradeCondition MDEntryID MDUpdateAction MDEntryRefID MDReqRejReason
  MDEntryOriginator 290:MDEntryPositionNo 295:NoQuoteEntries NoQuoteSets QuoteStatus QuoteCancelType
  QuoteEntryID QuoteRejectReason QuoteResponseLevel QuoteSetID QuoteRequestType
  309:UnderlyingSecurityID 311:UnderlyingSymbol 320:SecurityReqID SecurityRequestType
  SecurityResponseID SecurityResponseType SecurityStatusReqID UnsolicitedIndicator
  SecurityTradingStatus 332:HighPx LowPx 335:TradSesReqID TradingSessionID ContraTrader
  TradSesMethod TradSesMode TradSesStatus 346:NumberOfOrders MessageEncoding 354:EncodedTextLen
  EncodedText 369:LastMsgSeqNumProcessed 371:RefTagID RefMsgType SessionRejectReason
  375:ContraBroker ComplianceID SolicitedFlag ExecRestatementReason BusinessRejectRefID
  BusinessRejectReason GrossTradeAmt NoContraBrokers MaxMessageSize NoMsgTypes MsgDirection
  NoTradingSessions TotalVolumeTraded DiscretionInst DiscretionOffsetValue 423:PriceType DayOrderQty
  DayCumQty DayAvgPx 432:ExpireDate 434:CxlRejResponseTo 439:ClearingFirm ClearingAccount
  442:MultiLegReportingType 447:PartyIDSource PartyID 452:PartyRole NoPartyIDs NoSecurityAltID
  SecurityAltID SecurityAltIDSource 460:Product CFICode 464:TestMessageIndicator
  487:TradeReportTransType 523:PartySubID 526:SecondaryClOrdID SecondaryExecID OrderCapacity
  OrderRestrictions MassCancelRequestType MassCancelResponse MassCancelRejectReason
  TotalAffectedOrders 537:QuoteType 541:MaturityDate 548:CrossID CrossType 552:NoSides Username
  Password NoLegs 566:LegPrice 568:TradeRequestID TradeRequestType PreviouslyReported TradeReportID
  TradeReportRefID MatchStatus MatchType 581:AccountType CustOrderCapacity ClOrdLinkID
  MassStatusReqID MassStatusReqType 600:LegSymbol 602:LegSecurityID 623:LegRatioQty LegSide
  TradingSessionSubID 636:WorkingIndicator LegLastPx 654:LegRefID 687:LegQty 711:NoUnderlyings
  715:ClearingBusinessDate 768:NoTrdRegTimestamps TrdRegTimestamp TrdRegTimestampType
  789:NextExpectedMsgSeqNum OrdStatusReqID 797:CopyMsgIndicator 802:NoPartySubIDs PartySubIDType
  828:TrdType TrdSubType 847:TargetStrategy 851:LastLiquidityInd 854:QtyType 856:TradeReportType
  880:TrdMatchID 893:LastFragment 923:UserRequestID UserRequestType NewPassword UserStatus
  UserStatusText 1003:TradeID 1023:MDPriceLevel 1028:ManualOrderIndicator 1057:AggressorIndicator
  1128:ApplVerID CstmApplVerID 1137:DefaultApplVerID DisplayQty 1300:MarketSegmentID MarketID
  1400:EncryptedPasswordMethod EncryptedPasswordLen EncryptedPassword EncryptedNewPasswordLen
  EncryptedNewPassword 1409:SessionStatus`);

const MESSAGE_TYPES = names(`
  0:Heartbeat TestRequest ResendRequest Reject SequenceReset Logout IOI Advertisement
  ExecutionReport OrderCancelReject A:Logon B:News C:Email D:NewOrderSingle E:NewOrderList
  F:OrderCancelRequest G:OrderCancelReplaceRequest H:OrderStatusRequest J:AllocationInstruction
  K:ListCancelRequest L:ListExecute M:ListStatusRequest N:ListStatus P:AllocationInstructionAck
  Q:DontKnowTrade R:QuoteRequest S:Quote T:SettlementInstructions V:MarketDataRequest
  W:MarketDataSnapshotFullRefresh X:MarketDataIncrementalRefresh Y:MarketDataRequestReject
  Z:QuoteCancel a:QuoteStatusRequest b:MassQuoteAcknowledgement c:SecurityDefinitionRequest
  d:SecurityDefinition e:SecurityStatusRequest f:SecurityStatus g:TradingSessionStatusRequest
  h:TradingSessionStatus i:MassQuote j:BusinessMessageReject k:BidRequest l:BidResponse
  m:ListStrikePrice o:RegistrationInstructions p:RegistrationInstructionsResponse
  q:OrderMassCancelRequest r:OrderMassCancelReport s:NewOrderCross t:CrossOrderCancelReplaceRequest
  u:CrossOrderCancelRequest v:SecurityTypeRequest w:SecurityTypes x:SecurityListRequest
  y:SecurityList z:DerivativeSecurityListRequest AA:DerivativeSecurityList AB:NewOrderMultileg
  AC:MultilegOrderCancelReplace AD:TradeCaptureReportRequest AE:TradeCaptureReport
  AF:OrderMassStatusRequest AG:QuoteRequestReject AH:RFQRequest AI:QuoteStatusReport
  AJ:QuoteResponse AK:Confirmation AL:PositionMaintenanceRequest AM:PositionMaintenanceReport
  AN:RequestForPositions AO:RequestForPositionsAck AP:PositionReport AQ:TradeCaptureReportRequestAck
  AR:TradeCaptureReportAck AS:AllocationReport AT:AllocationReportAck AU:ConfirmationAck
  AV:SettlementInstructionRequest AW:AssignmentReport AX:CollateralRequest AY:CollateralAssignment
  AZ:CollateralResponse BA:CollateralReport BB:CollateralInquiry
  BC:NetworkCounterpartySystemStatusRequest BD:NetworkCounterpartySystemStatusResponse
  BE:UserRequest BF:UserResponse BG:CollateralInquiryAck BH:ConfirmationRequest`);

const VALUES: Partial<Record<number, ReadonlyMap<string, string>>> = {
  35: MESSAGE_TYPES,
  39: names(`
    0:New PartiallyFilled Filled DoneForDay Canceled Replaced PendingCancel Stopped Rejected Suspended
    A:PendingNew B:Calculated C:Expired D:AcceptedForBidding E:PendingReplace`),
  40: names(`
    1:Market Limit Stop StopLimit MarketOnClose B:LimitOnClose D:PreviouslyQuoted P:Pegged`),
  54: names(`
    1:Buy Sell BuyMinus SellPlus SellShort SellShortExempt Undisclosed Cross CrossShort`),
  59: names(`
    0:Day GoodTillCancel AtTheOpening ImmediateOrCancel FillOrKill GoodTillCrossing GoodTillDate
    AtTheClose`),
  102: names(`
    0:TooLateToCancel UnknownOrder BrokerOption AlreadyPending 6:DuplicateClOrdID 99:Other`),
  103: names(`
    0:BrokerOption UnknownSymbol ExchangeClosed OrderExceedsLimit TooLateToEnter UnknownOrder
    DuplicateOrder 8:StaleOrder 11:UnsupportedOrderCharacteristic 13:IncorrectQuantity
    15:UnknownAccount 99:Other`),
  150: names(`
    0:New PartialFill Fill DoneForDay Canceled Replaced PendingCancel Stopped Rejected Suspended
    A:PendingNew B:Calculated C:Expired D:Restated E:PendingReplace F:Trade G:TradeCorrect
    H:TradeCancel I:OrderStatus`),
  269: names(`
    0:Bid Offer Trade IndexValue OpeningPrice ClosingPrice SettlementPrice`),
  279: names(`
    0:New Change Delete`),
  373: names(`
    0:InvalidTagNumber RequiredTagMissing TagNotDefinedForThisMessageType UndefinedTag
    TagSpecifiedWithoutAValue ValueIsIncorrect IncorrectDataFormatForValue DecryptionProblem
    SignatureProblem CompIDProblem SendingTimeAccuracyProblem InvalidMsgType 13:TagAppearsMoreThanOnce
    99:Other`),
  380: names(`
    0:Other UnknownID UnknownSecurity UnsupportedMessageType ApplicationNotAvailable
    ConditionallyRequiredFieldMissing NotAuthorized`),
  // A reject refers to the tag and the type of the rejected message.
  371: TAGS,
  372: MESSAGE_TYPES,
};

export function tagName(tag: number): string | undefined {
  return TAGS.get(String(tag));
}

/** The meaning of a coded value, such as Buy for 54=1. */
export function valueName({ tag, value }: FixField): string | undefined {
  return VALUES[tag]?.get(value);
}
