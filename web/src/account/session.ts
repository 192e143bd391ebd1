// A user's session with the Auth service (docs/auth.md). The access token lets the page trade without an API key. It
// expires after 15 minutes; the refresh token, which this tab stores, obtains the next one.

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
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...(body && { body: JSON.stringify(body) }),
    });
    const data = await response.json();
    return response.ok ? { body: data as T } : { rejection: { code: data.code, text: data.msg } };
  } catch (error) {
    return { rejection: { code: -1001, text: String(error) } };
  }
}

/** Whether this origin serves the Auth service. The service may run elsewhere, out of the page's reach. */
export async function hasAuthService(): Promise<boolean> {
  const response = await fetch("/.well-known/jwks.json").catch(() => null);
  return response?.ok ?? false;
}

export function register(name: string, password: string): Promise<AuthResult<unknown>> {
  return request("POST", "user", { name, password });
}

export class Session {
  /** Called with each new access token, before the old one expires. */
  onToken: (token: string) => void = () => undefined;
  private timer = 0;
  private expiresAt = 0;

  private constructor(private tokens: Tokens) {
    this.store(tokens);
  }

  static async logIn(name: string, password: string, code: string): Promise<AuthResult<Session>> {
    const response = await request<Tokens>("POST", "login", { name, password, ...(code && { code }) });
    return "body" in response ? { body: new Session(response.body) } : response;
  }

  /** Resumes this tab's session after a reload. Returns null if there was none or it has ended. */
  static async resume(): Promise<Session | null> {
    const refreshToken = sessionStorage.getItem(STORAGE_KEY);
    const response = refreshToken ? await request<Tokens>("POST", "refresh", { refreshToken }) : null;
    return response && "body" in response ? new Session(response.body) : null;
  }

  get name(): string {
    return this.tokens.name;
  }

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

  private async renew(): Promise<void> {
    const response = await request<Tokens>("POST", "refresh", { refreshToken: this.tokens.refreshToken });
    if ("body" in response) {
      this.store(response.body);
      this.onToken(response.body.accessToken);
    } else if (!SESSION_ENDED_CODES.includes(response.rejection.code)) {
      this.timer = window.setTimeout(() => void this.renew(), 5_000); // the service is unreachable
    }
  }
}
