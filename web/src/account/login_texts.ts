// The texts of the login and API key dialogs.
import { defineTexts } from "../common/texts.ts";

export const tLogin = defineTexts({
  guestHelp: [
    "This is a demo. One click gives you your own account with 100,000 USDT, 1 BTC and 10 ETH.",
    "这是演示环境。一键获得您的专属账户，内含 100,000 USDT、1 BTC 和 10 ETH。",
  ],
  guestReturns: [
    "This is a demo. This browser remembers your guest account.",
    "这是演示环境。此浏览器已记住您的访客账户。",
  ],
  sharedHelp: [
    "This is a demo. All visitors share one account with demo funds.",
    "这是演示环境。所有访客共用一个带模拟资金的账户。",
  ],
  newGuest: ["Start over with a new guest account", "放弃该账户，新建访客账户"],
  useShared: ["Use the shared demo account", "使用公共演示账户"],
  loggingIn: ["Logging in…", "正在登录…"],
  tooManyRegistrations: [
    "Too many accounts were created from your IP address. Try again in an hour, or log in to an existing account.",
    "您的 IP 地址创建的账户过多。请一小时后重试，或登录已有账户。",
  ],
  noResponse: ["The exchange did not respond. Please try again.", "交易所未响应，请重试。"],
  notFunded: ["You are logged in, but your demo funds have not arrived.", "您已登录，但模拟资金尚未到账。"],
  retry: ["Try again", "重试"],
  haveOneTimeCode: ["Set a password with a one-time code", "使用一次性代码设置密码"],
  oneTimeCode: ["One-time code", "一次性代码"],
  newPassword: ["New password", "新密码"],
  setPassword: ["Set the password and log in", "设置密码并登录"],
  wrongOneTimeCode: [
    "The username or the code is wrong, or the code is used or has expired. Support can give you a new one.",
    "用户名或代码有误，或代码已使用、已过期。请联系客服获取新代码。",
  ],
  READ: ["Read", "读取"],
  TRADE: ["Trade", "交易"],
  TRANSFER: ["Transfer", "划转"],
  WITHDRAW: ["Withdraw", "提现"],
  withdrawAddresses: [
    "Restrict to these IP addresses (required to withdraw)",
    "仅限以下 IP 地址（开启提现时必填）",
  ],
  baseUrl: ["Base URL", "接口地址"],
  keyUnknown: [
    "The exchange did not respond. If the key appears in the list, revoke it and create another.",
    "交易所未响应。如果列表中出现该密钥，请将其撤销后重新创建。",
  ],
});
