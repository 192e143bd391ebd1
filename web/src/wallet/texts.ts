import { defineTexts } from "../common/texts.ts";

export const tw = defineTexts({
  // The frame and shared labels
  wallet: ["Wallet", "钱包"],
  trade: ["Trade", "交易"],
  overview: ["Overview", "总览"],
  deposit: ["Deposit", "充值"],
  withdraw: ["Withdraw", "提现"],
  transfer: ["Transfer", "划转"],
  history: ["History", "资金记录"],
  statement: ["Statement", "对账单"],
  proof: ["Proof of liabilities", "负债证明"],
  security: ["Security", "安全"],
  logInToSee: ["Log in to see your balances, deposit and withdraw.", "登录后即可查看资产、充值和提现。"],
  reconnecting: ["Reconnecting. Balances may be out of date.", "正在重新连接，余额可能不是最新的。"],
  missingClusters: [
    "Balances are incomplete. These clusters are not responding:",
    "余额不完整，以下集群无响应：",
  ],
  accountId: ["Account ID", "账户 ID"],
  action: ["Action", "操作"],
  address: ["Address", "地址"],
  amount: ["Amount", "数量"],
  available: ["Available", "可用"],
  cancel: ["Cancel", "取消"],
  coin: ["Coin", "币种"],
  confirm: ["Confirm", "确认"],
  copied: ["Copied", "已复制"],
  copy: ["Copy", "复制"],
  download: ["Download", "下载"],
  fee: ["Fee", "手续费"],
  futures: ["Futures", "合约"],
  memo: ["Memo", "备注 (Memo)"],
  network: ["Network", "网络"],
  qrCode: ["QR code", "二维码"],
  remove: ["Remove", "移除"],
  select: ["Select…", "请选择…"],
  spot: ["Spot", "现货"],
  status: ["Status", "状态"],
  working: ["Processing…", "处理中…"],

  // Balances
  estimatedTotal: ["Estimated total value", "预估总资产"],
  estimateHelp: [
    "Valued at the last traded prices. Includes unrealised PnL, but not pending withdrawals.",
    "按最新成交价估算，包含未实现盈亏，不含处理中的提现。",
  ],
  unpriced: ["Not in the total, because there is no price yet:", "以下币种暂无价格，未计入总资产："],
  total: ["Total", "总额"],
  inOrders: ["In orders", "挂单冻结"],
  value: ["Est. value", "估值"],
  marginBalance: ["Margin balance", "保证金余额"],
  walletBalance: ["Wallet balance", "钱包余额"],
  unrealisedPnl: ["Unrealised PnL", "未实现盈亏"],
  transferable: ["Transferable", "可划转"],
  noBalances: ["No funds yet. Make a deposit to start trading.", "暂无资产，充值后即可开始交易。"],

  // Amounts
  max: ["Max", "最大"],
  notANumber: ["Enter a number with at most 8 decimals", "请输入数字，最多 8 位小数"],
  minimum: ["Minimum amount", "最小数量"],
  maxDecimals: ["Max decimal places", "最多小数位数"],
  insufficient: ["Insufficient balance", "可用余额不足"],
  dailyLimit: ["Daily limit", "每日限额"],
  unlimited: ["No limit", "无限额"],
  readAs: ["Read as", "识别为"],

  // Deposits
  noCustody: [
    "This exchange offers no networks. Its operator books deposits and withdrawals.",
    "本交易所未开通任何网络，充值和提现由运营方办理。",
  ],
  coinNotOffered: ["The requested coin cannot be deposited or withdrawn.", "所选币种暂不支持充值和提现。"],
  depositAddress: ["Deposit address", "充值地址"],
  memoRequired: ["Memo: required, or the deposit may be lost", "备注 (Memo)：必须填写，否则资金可能丢失"],
  depositHelp: [
    "Send only the selected coin on the selected network, or the funds may be lost. Your spot wallet is credited once the transaction is final.",
    "请仅通过所选网络充值所选币种，否则资金可能丢失。交易确认后，资金将计入现货钱包。",
  ],
  playDeposit: [
    "PLAY is a demo network. Never send real funds to this address.",
    "PLAY 是演示网络，请勿向此地址转入真实资产。",
  ],

  // Withdrawals
  received: ["You receive", "到账数量"],
  suspended: ["Withdrawals of this coin are suspended on this network.", "该币种在此网络上已暂停提现。"],
  confirmWithdrawal: ["Confirm withdrawal", "确认提现"],
  irreversible: [
    "Check the address and the network. A paid withdrawal cannot be reversed.",
    "请核对地址和网络，提现一经支付无法撤回。",
  ],
  withdrawalRequested: ["Withdrawal requested.", "提现申请已提交。"],
  cancelWithdrawal: ["Cancel withdrawal", "取消提现"],
  withdrawalCancelled: ["Withdrawal cancelled and refunded.", "提现已取消，资金已退回。"],
  refund: ["Refund, including the fee", "退回数量（含手续费）"],
  tryAgain: ["Try again", "重试"],
  safeToRetry: [
    "The request may have succeeded. Trying again here is safe: it cannot run twice.",
    "该请求可能已成功。可在此放心重试，不会重复执行。",
  ],
  addressBook: ["Address book", "地址簿"],
  addressBookHelp: [
    "You can withdraw only to these addresses. For your safety, a new address may be locked for a while.",
    "只能提现到以下地址。为保障安全，新地址可能需要等待一段时间才能使用。",
  ],
  addAddress: ["Add address", "添加地址"],
  addAddressFirst: ["Add an address to the address book first", "请先在地址簿中添加地址"],
  addressAdded: ["Address added.", "地址已添加。"],
  removeAddress: ["Remove address", "移除地址"],
  addressRemoved: ["Address removed.", "地址已移除。"],
  removeHelp: [
    "Pending withdrawals to this address continue unless you cancel them.",
    "发往此地址的提现仍会继续，除非您将其取消。",
  ],
  optionalMemo: ["Memo (optional)", "备注 Memo（选填）"],
  playAddress: [
    "Addresses on this demo network start with “play”, such as play-alice.",
    "此演示网络的地址以“play”开头，例如 play-alice。",
  ],
  usable: ["Ready", "可使用"],
  lockedUntil: ["Locked until", "锁定至"],
  keyCannotAdd: [
    "An API key cannot add an address. Log in with your password.",
    "API 密钥无法添加地址，请使用密码登录。",
  ],

  // Transfers
  from: ["From", "从"],
  to: ["To", "到"],
  swap: ["Swap direction", "切换方向"],
  transferHelp: ["Transfers are instant and free.", "划转即时到账，不收手续费。"],
  transferOutHelp: [
    "A transfer out of futures brings cross positions closer to liquidation.",
    "从合约钱包转出会使全仓仓位更接近强平。",
  ],
  transferred: ["Transfer completed.", "划转成功。"],
  noFutures: ["This exchange lists no futures.", "本交易所暂未上线合约。"],

  // Histories
  deposits: ["Deposit history", "充值记录"],
  withdrawals: ["Withdrawal history", "提现记录"],
  transfers: ["Transfer history", "划转记录"],
  time: ["Time (UTC)", "时间 (UTC)"],
  txId: ["TxID", "交易 ID"],
  noRecords: ["No records.", "暂无记录。"],
  newer: ["Newer", "上一页"],
  older: ["Older", "下一页"],
  awaitingApproval: ["Awaiting approval", "待审核"],
  processing: ["Processing", "处理中"],
  manualPayment: ["Booked by the operator", "运营方手动记账"],
  completed: ["Completed", "已完成"],
  cancelled: ["Cancelled", "已取消"],
  rejected: ["Rejected, refunded", "已拒绝并退回"],
  failed: ["Failed, refunded", "失败，已退回"],

  // The statement
  statementHelp: [
    "Every change of your spot and futures balances: trades, fees, funding, deposits, withdrawals and transfers.",
    "包含现货和合约余额的每一笔变动：成交、手续费、资金费用、充值、提现和划转。",
  ],
  week: ["7 days", "7 天"],
  month: ["30 days", "30 天"],
  quarter: ["90 days", "90 天"],
  year: ["1 year", "1 年"],
  firstDay: ["Start date (UTC)", "开始日期 (UTC)"],
  lastDay: ["End date (UTC)", "结束日期 (UTC)"],
  clusters: ["Clusters covered", "涵盖的集群"],
  downloadCsv: ["Download CSV", "下载 CSV"],
  exporting: ["Rows so far:", "已读取行数："],
  exportRetrying: ["A request failed. Retrying… Rows so far:", "请求失败，正在重试… 已读取行数："],
  exported: ["✓ Statement saved. Rows:", "✓ 对账单已保存。行数："],
  exportIncomplete: [
    "Saved, but the exchange reports gaps in its history. Contact support. Rows:",
    "已保存，但交易所的历史记录不完整，请联系客服。行数：",
  ],
  exportFailed: ["The download failed, and no file was saved.", "下载失败，未保存任何文件。"],

  // The proof of liabilities
  proofHelp: [
    "The exchange publishes what it owes all customers. Your browser checks that these totals include your balances.",
    "交易所会公布其对全体用户的负债总额。您的浏览器将验证其中是否包含您的余额。",
  ],
  noProof: ["The exchange has not published a proof yet.", "交易所尚未发布负债证明。"],
  proofConsistent: [
    "Your balances match the roots that the exchange sent you. To finish the check, load the roots that it published for everyone.",
    "您的余额与交易所发给您的默克尔根一致。请载入其公开发布的根以完成验证。",
  ],
  proofVerified: [
    "✓ Verified: the published totals include the balances below.",
    "✓ 验证通过：公布的总额包含以下余额。",
  ],
  proofFailed: [
    "✕ Verification failed. Download your proof and contact the exchange.",
    "✕ 验证失败。请下载您的证明并联系交易所。",
  ],
  proofEmpty: [
    "This proof includes no balance of yours. That is correct only if you had no funds at the snapshot time.",
    "此证明不含您的任何余额。仅当您在快照时没有资产，这才是正确的。",
  ],
  snapshotTime: ["Snapshot time", "快照时间"],
  yourBalance: ["Your balance", "您的余额"],
  totalLiabilities: ["Total liabilities", "负债总额"],
  merkleRoot: ["Merkle root", "默克尔根"],
  result: ["Result", "结果"],
  included: ["✓ Included", "✓ 已包含"],
  notIncluded: ["No balance included", "未包含余额"],
  wrongRoot: ["✕ Root does not match", "✕ 根不匹配"],
  wrongTotal: ["✕ Total does not match", "✕ 总额不匹配"],
  noRoot: ["✕ No unique root", "✕ 没有唯一的根"],
  otherTime: ["✕ Different snapshot", "✕ 快照时间不同"],
  malformed: ["✕ Invalid data", "✕ 数据无效"],
  compareRecords: [
    "Compare these balances with your own records for that time. They add up spot, futures equity and pending withdrawals.",
    "请与您在该时间的记录核对。余额为现货、合约权益与处理中提现之和。",
  ],
  loadRoots: ["Load published roots.json", "载入公布的 roots.json"],
  saveProof: ["Download my proof", "下载我的证明"],
  notRoots: ["This file is not a published roots.json.", "该文件不是公布的 roots.json。"],
  notProven: ["What this does not prove", "此验证不能证明什么"],
  notAssets: [
    "That the exchange holds the assets. This is not a proof of reserves.",
    "不能证明交易所持有相应资产。这不是储备金证明。",
  ],
  notEveryone: [
    "That every account is included. Each customer can check only their own.",
    "不能证明所有账户均已计入。每位用户只能验证自己的账户。",
  ],
  notSameRoots: [
    "That everyone sees the same roots, or that nobody else has your account ID.",
    "不能证明所有人看到的根相同，也不能证明您的账户 ID 未被他人共用。",
  ],
  notOtherDebts: [
    "That there are no other debts, that mark prices were fair, or anything about another moment.",
    "不能证明没有其他债务、标记价格公允，也不能说明其他时刻的情况。",
  ],
  notThisPage: [
    "That this page is honest: the exchange serves it. Download your proof to check it with an independent tool.",
    "不能证明本页面可信：它由交易所提供。您可以下载证明，用独立工具验证。",
  ],

  // The authenticator
  authenticator: ["Authenticator app (2FA)", "身份验证器 (2FA)"],
  authenticatorHelp: [
    "Withdrawals require an authenticator app. Once it is enabled, logging in and creating API keys also need a code.",
    "提现需要身份验证器。启用后，登录和创建 API 密钥也需要验证码。",
  ],
  authenticatorNeeded: ["Withdrawals require two-factor authentication.", "提现需要双重验证。"],
  keyHasNoAuthenticator: [
    "You are logged in with an API key. Log in with your password to manage the authenticator.",
    "您当前使用 API 密钥登录。请使用密码登录以管理身份验证器。",
  ],
  setUp: ["Set up authenticator", "设置身份验证器"],
  password: ["Password", "密码"],
  code: ["Authenticator code or recovery code", "验证码或恢复码"],
  firstCode: ["6-digit code from the app", "验证器中的 6 位验证码"],
  scanHelp: [
    "Scan the QR code with your authenticator app, or enter this key:",
    "用身份验证器扫描二维码，或输入此密钥：",
  ],
  enable: ["Enable", "启用"],
  enabled: ["Enabled", "已启用"],
  recoveryHelp: [
    "The authenticator is enabled. Save these recovery codes now: they are shown only once. Each replaces one code if you lose your phone.",
    "身份验证器已启用。请立即保存以下恢复码，它们只显示一次。手机丢失时，每个恢复码可代替一次验证码。",
  ],
  codesSaved: ["I have saved them", "我已保存"],
  codesLeft: ["Recovery codes left", "剩余恢复码"],
  codesLost: [
    "The authenticator is enabled, but its recovery codes did not arrive. Remove it and set it up again to get new ones.",
    "身份验证器已启用，但未收到恢复码。请移除后重新设置，以获取新的恢复码。",
  ],
  removeAuthenticator: ["Remove authenticator", "移除身份验证器"],
  authenticatorRemoved: ["Authenticator removed.", "身份验证器已移除。"],
});

export type TextKey = Parameters<typeof tw>[0];
