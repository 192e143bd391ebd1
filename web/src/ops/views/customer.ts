// Finds a customer and the customer's accounts, and builds the actions on them, as `lockstep admin customer` does.
import { formatDateTime } from "../../common/time.ts";
import type { Action, Fact, Step } from "../admin/actions.ts";
import { COORDINATOR_API, operator } from "../admin/operator.ts";
import { onCluster } from "../admin/reads.tsx";
import { isRejection, messageOf, parseReply, type Reply } from "../admin/signed_request.ts";
import type { Venue } from "../admin/venue.ts";
import { tOps } from "../i18n.ts";
import { tView } from "./texts.ts";

export interface User {
  name: string;
  createdAt: number;
  isDisabled: boolean;
  hasAuthenticator: boolean;
  hasPassword: boolean;
  roles: string[];
  accounts: { accountId: string; label: string }[];
  keys: {
    apiKey: string;
    label: string;
    accountId: string;
    permissions: string[];
    addresses: string[];
    expiresAt: number;
  }[];
}

export interface Customer {
  user: User | null;
  accountIds: string[];
  /** Why the Auth service could not be asked; empty if it has responded. */
  lookupError: string;
}

export interface AccountOverview {
  accountId: string;
  status: "ACTIVE" | "DISABLED";
  feeTier: number;
  openOrders: number;
  moreOpenOrders: boolean;
  futuresWallet: string;
  balances: { asset: string; free: string; locked: string }[];
  orders: {
    symbol: string;
    orderId: string;
    side: "BUY" | "SELL";
    type: string;
    price: string;
    stopPrice: string;
    origQty: string;
    executedQty: string;
    time: number;
  }[];
  positions: {
    symbol: string;
    positionAmt: string;
    entryPrice: string;
    markPrice: string;
    unrealizedProfit: string;
    liquidationPrice: string;
    isolatedMargin: string;
    leverage: number;
  }[];
}

const NO_SUCH_ACCOUNT = -9001;
const NO_SUCH_USER = [-9101, -9109]; // an invalid name, an unknown one

const customerPath = () =>
  operator.profile?.hasAuthService ? `${COORDINATOR_API}/customer` : "/auth/v1/customer";

/**
 * `query` is an account ID or a name; a leading @ marks a name. An ID is found even without the Auth service, because a
 * freeze must not wait for that service.
 */
export async function findCustomer(query: string): Promise<Customer> {
  const isId = /^\d{1,19}$/.test(query);
  try {
    const user = await operator.read<User>(
      customerPath(),
      isId ? { accountId: query } : { name: query.replace(/^@/, "") },
    );
    return { user, accountIds: user.accounts.map(({ accountId }) => accountId), lookupError: "" };
  } catch (error) {
    const withoutUser = (lookupError: string) => ({
      user: null,
      accountIds: isId ? [query] : [],
      lookupError,
    });
    if (isRejection(error) && NO_SUCH_USER.includes(error.code)) {
      return withoutUser("");
    }
    if (isRejection(error) && [401, 404].includes(error.status)) {
      return withoutUser(
        error.status === 404 ? tView("noAuthService") : `${tView("authRejectsKey")} ${error.message}`,
      );
    }
    if (isId) {
      return withoutUser(messageOf(error));
    }
    throw error;
  }
}

/** Returns those of the accounts that exist on the cluster. */
export async function loadAccounts(
  venue: Venue,
  cluster: string,
  accountIds: string[],
): Promise<AccountOverview[]> {
  const accounts: AccountOverview[] = [];
  for (const accountId of accountIds) {
    try {
      accounts.push(
        await operator.read(`${venue.api}/account/overview`, { accountId, ...onCluster(cluster) }),
      );
    } catch (error) {
      if (!isRejection(error) || error.code !== NO_SUCH_ACCOUNT) {
        throw error;
      }
    }
  }
  return accounts;
}

const REQUESTS = {
  freeze: { method: "PUT", path: "/account/status", parameters: { status: "DISABLED" } },
  unfreeze: { method: "PUT", path: "/account/status", parameters: { status: "ACTIVE" } },
  "cancel-orders": { method: "DELETE", path: "/account/orders", parameters: {} },
  "close-positions": { method: "DELETE", path: "/account/positions", parameters: {} },
} satisfies Record<string, Step>;

export type CustomerCommand = keyof typeof REQUESTS;

export function customerAction(
  venue: Venue,
  { user, accountIds, lookupError }: Customer,
  command: CustomerCommand,
): Action {
  const { method, path, parameters } = REQUESTS[command];
  const warnings = [
    tView(`${command}-effect`),
    lookupError && tView("onlyThisAccount"),
    venue.scope === "oneCluster" && tOps("oneClusterOnly"),
  ];
  return {
    title: tView(command),
    facts: [
      [tView("customer"), user?.name ?? "–"],
      [tView("accounts"), accountIds.join(", ")],
    ],
    warning: warnings.filter(Boolean).join(" "),
    command: `lockstep admin customer ${command} ${accountIds[0]}`,
    steps: accountIds.map((accountId) => ({
      label: `${tView("account")} ${accountId}`,
      method,
      path: venue.api + path,
      parameters: { accountId, ...parameters },
    })),
    hasIndependentSteps: true,
    ...(command === "close-positions" ? { confirmation: "CLOSE" } : {}),
  };
}

export type ResetCommand = "reset-password" | "reset-authenticator";

function describeCode(reply: Reply): Fact[] {
  const { oneTimeCode, codeExpiresAt } = parseReply<{ oneTimeCode: string; codeExpiresAt: number }>(reply);
  return [
    [tView("oneTimeCode"), oneTimeCode],
    [tView("expires"), `${formatDateTime(codeExpiresAt)} UTC`],
    [tView("nextStep"), tView("handOverCode")],
  ];
}

/** An e-mail address may have characters that a shell would execute. */
function shellWord(text: string): string {
  return /^[\w.+@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

export function resetAction({ name }: User, command: ResetCommand): Action {
  const isPassword = command === "reset-password";
  return {
    title: tView(command),
    facts: [[tView("customer"), name]],
    warning: `${tView("verifyIdentity")} ${tView(`${command}-effect`)}`,
    command: `lockstep admin customer ${command} --name -- ${shellWord(name)}`,
    steps: [
      {
        method: "POST",
        path: `${customerPath()}/reset`,
        parameters: { name, what: isPassword ? "PASSWORD" : "AUTHENTICATOR" },
        isUnrepeatable: true,
        ...(isPassword && { result: describeCode }),
      },
    ],
    confirmation: "RESET",
  };
}
