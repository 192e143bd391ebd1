// The operator's login and roles. The browser signs each request with the operator's key, as `lockstep admin` does.
import { markChanged } from "../../common/changes.ts";
import { createSigner, type Key, type Parameters } from "../../common/sign.ts";
import {
  type Identity,
  isRejection,
  messageOf,
  parseReply,
  type Reply,
  RequestError,
  type Server,
  sendSigned,
} from "./signed_request.ts";
import { tAdmin } from "./texts.ts";

const ROLES = ["ADMIN", "RISK", "FINANCE", "SUPPORT"] as const;
export type Role = (typeof ROLES)[number];

export const NODE_API = "/admin/v1";
export const COORDINATOR_API = "/coordinator/v1";

interface Profile {
  accountId: string;
  permissions: string[];
  /** From a node: its cluster's name, or empty without a Coordinator. */
  cluster?: string;
  /** From a Coordinator: whether it forwards customer lookups. */
  hasAuthService?: boolean;
}

const STORAGE_KEY = "operator"; // in sessionStorage
const VERIFY_MS = 5_000;
const INVALID_KEY_CODES = [-1022, -2014, -2015];

class Operator {
  /** Null until the exchange has accepted a key. */
  profile: Profile | null = null;
  /** Why the last login failed or ended. */
  loginError = "";
  /** Counts the finished actions, so that panels reload after each one. */
  revision = 0;
  /** The admin API of the page's own server. */
  api = NODE_API;
  /** Returns the leader or the Coordinator. */
  findServer = async (): Promise<Server> => ({ address: location.origin, minClockOffsetMs: 0 });
  private identity: Identity | null = null;
  private timer = 0;

  get roles(): Role[] {
    return ROLES.filter((role) => this.profile?.permissions.includes(role));
  }

  /** The tab has a key that the exchange has neither accepted nor rejected yet. */
  get isVerifying(): boolean {
    return this.identity !== null && this.profile === null;
  }

  /** Decides only what the page offers. The exchange checks each request itself. */
  may(role: Role): boolean {
    return this.roles.includes("ADMIN") || this.roles.includes(role);
  }

  /** Stores the key for this tab if the exchange accepts it. */
  async logIn(key: Key): Promise<void> {
    await this.adopt(key);
    if (this.profile) {
      sessionStorage.setItem(STORAGE_KEY, JSON.stringify(key));
    } else {
      this.logOut(this.loginError);
    }
  }

  /** Keeps trying while the exchange does not respond, so that a reload during an outage keeps the login. */
  async restoreLogin(): Promise<void> {
    const stored = sessionStorage.getItem(STORAGE_KEY);
    if (stored) {
      await this.adopt(JSON.parse(stored) as Key);
    }
  }

  logOut(reason = ""): void {
    window.clearTimeout(this.timer);
    sessionStorage.removeItem(STORAGE_KEY);
    this.identity = null;
    this.profile = null;
    this.loginError = reason;
    markChanged("operator");
  }

  /** Sends the request once. Throws a RequestError unless it succeeds. */
  async send(method: string, path: string, parameters: Parameters = {}, server?: Server): Promise<Reply> {
    const { identity } = this;
    if (!identity) {
      throw new RequestError(tAdmin("loggedOut"), 401);
    }
    return sendSigned(server ?? (await this.findServer()), identity, method, path, parameters);
  }

  async read<T>(path: string, parameters: Parameters = {}): Promise<T> {
    return parseReply(await this.send("GET", path, parameters));
  }

  private async adopt(key: Key): Promise<void> {
    this.identity = { apiKey: key.apiKey, sign: await createSigner(key) };
    window.clearTimeout(this.timer);
    this.profile = null;
    this.loginError = "";
    markChanged("operator");
    await this.verify();
  }

  /** Reads the key's roles, and keeps doing so, because they can be removed at any time. */
  private async verify(): Promise<void> {
    const { identity } = this;
    const [result] = await Promise.allSettled([this.read<Profile>(`${this.api}/operator`)]);
    if (identity !== this.identity) {
      return;
    }
    if (result.status === "fulfilled") {
      this.profile = result.value;
    } else if (isRejection(result.reason) && INVALID_KEY_CODES.includes(result.reason.code)) {
      this.logOut(result.reason.message);
      return;
    } else {
      this.loginError = messageOf(result.reason);
    }
    markChanged("operator");
    this.timer = window.setTimeout(() => void this.verify(), VERIFY_MS);
  }
}

export const operator = new Operator();
