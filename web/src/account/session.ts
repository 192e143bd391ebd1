// A user's session with the Auth service (docs/operate/auth.md). The access token lets the page trade without an API key. It
// expires after 15 minutes; the refresh token, which this tab stores, obtains the next one.
import { retryDelayMs } from "../common/resource.ts";

export interface Rejection {
  code: number;
  text: string;
}

interface Tokens {
  name: string;
  accessToken: string;
  expiresIn: number;
  refreshToken: string;
}

const STORAGE_KEY = "session"; // in sessionStorage
/** How long one step-up authorises new requests. */
const STEP_UP_MS = 300_000;
/** The step-up's session lasts this much longer, for the retries of its last request. */
const STEP_UP_GRACE_MS = 90_000;
/** The service is unreachable or overloaded. */
const UNAVAILABLE_CODES = [-1001, -1007, -9112, -9113];
const REFRESH_MARGIN_MS = 60_000;
const TIMEOUT_MS = 15_000; // password hashing is deliberately slow
const SESSION_ENDED_CODES = [-9103, -9106, -9109];

export type AuthResult<T> = { body: T } | { rejection: Rejection };

async function request<T>(
  method: string,
  path: string,
  body?: object,
  token?: string,
): Promise<AuthResult<T>> {
  try {
    const response = await fetch(`/auth/v1/${path}`, {
      method,
      headers: token ? { Authorization: `Bearer ${token}` } : {},
      keepalive: method === "DELETE", // a logout outlives the page
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...(body && { body: JSON.stringify(body) }),
    });
    const data = await response.json();
    return response.ok ? { body: data as T } : { rejection: { code: data.code, text: data.msg } };
  } catch (error) {
    return { rejection: { code: -1001, text: String(error) } };
  }
}

/** Authenticator apps show a code with a space in the middle. */
export const plainCode = (typed: string): string => typed.normalize("NFKC").replace(/\s/g, "");

export function register(name: string, password: string): Promise<AuthResult<unknown>> {
  return request("POST", "user", { name, password });
}

/** Sets the password of a user who was imported, or whose password support has reset. */
export function redeemCode(name: string, code: string, newPassword: string): Promise<AuthResult<unknown>> {
  return request("POST", "password", { name, oneTimeCode: plainCode(code), newPassword });
}

export class Session {
  /** Called with each new access token, before the old one expires. */
  onToken: (token: string) => void = () => undefined;
  private timer = 0;
  private expiresAt = 0;
  private renewal: Promise<void> | null = null;
  private isClosed = false;
  private elevated: { token: string; until: number; timer: number } | null = null;

  private constructor(private tokens: Tokens) {
    this.store(tokens);
  }

  static async logIn(name: string, password: string, code: string): Promise<AuthResult<Session>> {
    const secondFactor = code && { code: plainCode(code) };
    const response = await request<Tokens>("POST", "login", { name, password, ...secondFactor });
    return "body" in response ? { body: new Session(response.body) } : response;
  }

  /** Resumes this tab's session after a reload. Returns null if there was none or it has ended. */
  static async resume(): Promise<Session | null> {
    const refreshToken = sessionStorage.getItem(STORAGE_KEY);
    for (let failures = 1; refreshToken && refreshToken === sessionStorage.getItem(STORAGE_KEY); failures++) {
      const response = await request<Tokens>("POST", "refresh", { refreshToken });
      if ("body" in response) {
        return refreshToken === sessionStorage.getItem(STORAGE_KEY) ? new Session(response.body) : null;
      }
      if (!UNAVAILABLE_CODES.includes(response.rejection.code)) {
        break;
      }
      await new Promise((done) => window.setTimeout(done, retryDelayMs(failures)));
    }
    return null;
  }

  get name(): string {
    return this.tokens.name;
  }

  /** The token of a recent `stepUp`. */
  get withdrawToken(): string | undefined {
    return this.elevated && Date.now() < this.elevated.until ? this.elevated.token : undefined;
  }

  /** Opens a second, short session with the WITHDRAW permission. Its token is kept only in memory. */
  async stepUp(password: string, code: string): Promise<Rejection | null> {
    const login = { name: this.name, password, code, permissions: ["READ", "WITHDRAW"] };
    const response = await request<Tokens>("POST", "login", login);
    if ("rejection" in response) {
      return response.rejection;
    }
    this.stepDown();
    this.elevated = {
      token: response.body.accessToken,
      until: Date.now() + STEP_UP_MS,
      timer: window.setTimeout(this.stepDown, this.isClosed ? 0 : STEP_UP_MS + STEP_UP_GRACE_MS),
    };
    window.addEventListener("pagehide", this.stepDown);
    return null;
  }

  readonly stepDown = (): void => {
    if (this.elevated) {
      window.clearTimeout(this.elevated.timer);
      window.removeEventListener("pagehide", this.stepDown);
      void request("DELETE", "session", undefined, this.elevated.token);
      this.elevated = null;
    }
  };

  async token(): Promise<string> {
    if (Date.now() > this.expiresAt - REFRESH_MARGIN_MS / 2) {
      await this.renew();
    }
    return this.tokens.accessToken;
  }

  /** Sends a request to the Auth service as this user. */
  async call<T>(method: string, path: string, body?: object): Promise<AuthResult<T>> {
    return request<T>(method, path, body, await this.token());
  }

  close(): void {
    this.isClosed = true;
    this.stepDown();
    window.clearTimeout(this.timer);
    sessionStorage.removeItem(STORAGE_KEY);
    void request("DELETE", "session", undefined, this.tokens.accessToken);
  }

  private store(tokens: Tokens): void {
    this.tokens = tokens;
    this.expiresAt = Date.now() + tokens.expiresIn * 1_000;
    sessionStorage.setItem(STORAGE_KEY, tokens.refreshToken);
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.renew(), tokens.expiresIn * 1_000 - REFRESH_MARGIN_MS);
  }

  /** Concurrent callers share one request, because a refresh token works only once. */
  private renew(): Promise<void> {
    this.renewal ??= this.refresh().finally(() => {
      this.renewal = null;
    });
    return this.renewal;
  }

  private async refresh(): Promise<void> {
    const response = await request<Tokens>("POST", "refresh", { refreshToken: this.tokens.refreshToken });
    if (this.isClosed) {
      return;
    }
    window.clearTimeout(this.timer);
    if ("body" in response) {
      this.store(response.body);
      this.onToken(response.body.accessToken);
    } else if (!SESSION_ENDED_CODES.includes(response.rejection.code)) {
      this.timer = window.setTimeout(() => void this.renew(), 5_000); // the service is unreachable
    }
  }
}
