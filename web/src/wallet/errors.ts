import type { Rejection } from "../account/session.ts";
import { currentLanguage, explainError } from "../common/i18n.ts";

const ERRORS: Record<number, [english: string, chinese: string]> = {
  [-1001]: ["The exchange cannot be reached. Try again.", "无法连接交易所，请重试。"],
  [-1003]: ["Too many requests. Wait a minute.", "请求过于频繁，请稍候。"],
  [-1007]: [
    "The request may have succeeded. Check the history before you make a new one.",
    "该请求可能已成功。再次发起前，请先查看记录。",
  ],
  [-2015]: [
    "This login or API key lacks the permission, or has expired.",
    "当前登录或 API 密钥没有此权限，或已过期。",
  ],
  [-4006]: ["Only the main account can withdraw.", "只有主账户可以提现。"],
  [-4007]: ["This is not an address of the selected network.", "该地址不属于所选网络。"],
  [-4008]: ["The memo is missing or invalid.", "备注 (Memo) 缺失或无效。"],
  [-4015]: ["Your account is frozen. Contact support.", "您的账户已被冻结，请联系客服。"],
  [-4019]: ["This coin is currently unavailable on this network.", "该币种目前在此网络上不可用。"],
  [-4021]: ["The amount has too many decimals for this network.", "数量的小数位数超出该网络的限制。"],
  [-4022]: ["The amount is below the minimum.", "数量低于最小提现数量。"],
  [-4023]: [
    "This exceeds your daily limit, which resets at 00:00 UTC.",
    "超出每日限额，限额于 00:00 UTC 重置。",
  ],
  [-4025]: [
    "A deposit was reversed after you had spent it. Deposit that amount again to withdraw.",
    "一笔充值在您使用后被回滚。请补足该数量后再提现。",
  ],
  [-4026]: ["Insufficient balance.", "可用余额不足。"],
  [-4029]: ["The withdrawal is no longer open.", "该提现已结束。"],
  [-4031]: ["The withdrawal is being paid and can no longer be cancelled.", "该提现正在支付，已无法取消。"],
  [-4035]: ["The address is not in your address book.", "该地址不在您的地址簿中。"],
  [-4036]: ["The address is still locked.", "该地址仍在锁定期内。"],
  [-4041]: ["No deposit address is available yet.", "暂无可用的充值地址。"],
  [-9103]: ["Wrong password.", "密码错误。"],
  [-9105]: [
    "The code is wrong or already used. Wait for the next one.",
    "验证码错误或已使用，请等待下一个验证码。",
  ],
  [-9107]: ["Too many attempts. Try again later.", "尝试次数过多，请稍后再试。"],
};

/** Explains an error in the wallet's terms; the trading page's texts speak of orders. */
export function explain({ code, text }: Rejection): string {
  return `${ERRORS[code]?.[currentLanguage() === "zh" ? 1 : 0] ?? explainError(code, text)} (${code})`;
}
