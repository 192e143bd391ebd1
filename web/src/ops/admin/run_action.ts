// Runs an action's steps, each at most once, and reports everything that was left undone.
import { markChanged } from "../../common/changes.ts";
import { retryDelayMs } from "../../common/resource.ts";
import { randomId } from "../../common/sign.ts";
import type { Action, Fact, Step } from "./actions.ts";
import { operator } from "./operator.ts";
import { CLUSTER_DOWN, isRejection, messageOf, parseReply, sleep } from "./signed_request.ts";
import { tAdmin } from "./texts.ts";

/** What one cluster did with an action that the Coordinator has queued for all clusters. */
export interface Delivery {
  cluster: string;
  state: "DONE" | "PENDING" | "REFUSED";
  response?: { code?: number; msg?: string; remainingPositions?: number };
}

interface StepResponse {
  remainingPositions?: number;
  clusters?: Delivery[];
}

/** Well below the 120 s for which the exchange remembers a nonce. */
const RETRY_MS = 45_000;
/** Approvals are by user, which the exchange's message does not explain. */
const NEEDS_OTHER_APPROVER = -9022;

/** Says what a successful response leaves undone. */
export function describeUndone({ remainingPositions, clusters = [] }: StepResponse): string[] {
  if (remainingPositions) {
    return [`${tAdmin("positionsRemain")} ${remainingPositions}`];
  }
  return clusters.flatMap(({ cluster, state, response = {} }) => {
    const reason = response.code === CLUSTER_DOWN ? "" : (response.msg ?? "");
    const texts = state === "DONE" ? describeUndone(response) : [`${tAdmin(state)} ${reason}`];
    return texts.map((text) => `${tAdmin("cluster")} ${cluster}: ${text}`);
  });
}

async function runStep(
  { method, path, parameters, isUnrepeatable, result }: Step,
  results: Fact[],
): Promise<string[]> {
  const nonce = randomId();
  const deadline = Date.now() + RETRY_MS;
  for (let attempt = 1; ; attempt++) {
    try {
      const reply = await operator.send(method, path, { ...parameters, nonce });
      results.push(...(result?.(reply) ?? []));
      return describeUndone(parseReply(reply));
    } catch (error) {
      if (isRejection(error)) {
        const reason = error.code === NEEDS_OTHER_APPROVER ? tAdmin("otherApprover") : error.message;
        // The rejection of a retry, such as a rate limit, says nothing about the earlier attempts.
        return attempt === 1 ? [reason] : [reason, tAdmin("unknownOutcome")];
      }
      await sleep(isUnrepeatable ? 0 : retryDelayMs(attempt));
      if (isUnrepeatable || Date.now() > deadline) {
        return [messageOf(error), tAdmin("unknownOutcome")];
      }
    }
  }
}

/** Runs the steps that are not in `done`, and adds those that succeed. Returns the problems; none means success. */
export async function runAction(
  action: Action,
  done = new Set<Step>(),
  results: Fact[] = [],
): Promise<string[]> {
  const problems: string[] = [];
  for (const step of action.steps.filter((item) => !done.has(item))) {
    const isSkipped = problems.length > 0 && !action.hasIndependentSteps;
    const undone = isSkipped ? [tAdmin("notSent")] : await runStep(step, results);
    problems.push(...undone.map((text) => (step.label ? `${step.label} · ${text}` : text)));
    if (undone.length === 0) {
      done.add(step);
    }
  }
  if (problems.length === 0) {
    action.onSuccess?.();
  }
  operator.revision++;
  markChanged("operator");
  return problems;
}
