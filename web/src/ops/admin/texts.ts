import { defineTexts } from "../../common/texts.ts";

export const tAdmin = defineTexts({
  cluster: ["Cluster", "集群"],
  incomplete: ["The action is not complete.", "操作尚未完成。"],
  isMissing: ["is missing from this view.", "的数据未包含在内。"],
  loggedOut: ["You are logged out.", "您已退出登录。"],
  noResponse: ["The server did not respond.", "服务器无应答。"],
  notSent: ["Not sent, because an earlier step is not complete.", "前序步骤未完成，未发送。"],
  otherApprover: [
    "Another operator must approve: you have already approved this withdrawal, or it is your own.",
    "须由另一位操作员批准：您已批准过此笔提现，或这是您本人的提现。",
  ],
  positionsRemain: ["Positions that are still open:", "尚未平掉的仓位："],
  tryAgain: ["Try again", "重试"],
  unavailable: ["The cluster is unavailable.", "该集群暂不可用。"],
  unknownOutcome: ["The action may have run. Check the audit log.", "操作可能已执行，请查看审计日志。"],
  PENDING: ["Not reached yet; the Coordinator keeps trying.", "尚未送达，协调器将持续重试。"],
  REFUSED: ["Rejected.", "已拒绝。"],
});
