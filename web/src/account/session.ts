// A user who is logged in at the Auth service (docs/auth.md). Its access token lets the page trade without a key. It
// lasts 15 minutes; the refresh token, which this tab keeps, gets the next one.

export interface Refusal {
  code: number;
  text: string;
}

interface Tokens {
  name: string;
  accessToken: string;
  expiresIn: number;
  refreshToken: string;
}

const PLACE = "session"; // in sessionStorage
const EARLY_MS = 60_000;
const PATIENCE_MS = 15_000; // passwords are checked slowly, on purpose
const LOGIN_ENDED = [-9103, -9106, -9109];

export type Answered<T> = { body: T } | { refusal: Refusal };

async function ask<T>(method: string, path: string, body?: object, token?: string): Promise<Answered<T>> {
  try {
    const answer = await fetch(`/auth/v1/${path}`, {
      method,
      headers: token ? { Authorization: `Bearer ${token}` } : {},
      signal: AbortSignal.timeout(PATIENCE_MS),
      ...(body && { body: JSON.stringify(body) }),
    });
    const data = await answer.json();
    return answer.ok ? { body: data as T } : { refusal: { code: data.code, text: data.msg } };
  } catch (error) {
    return { refusal: { code: -1001, text: String(error) } };
  }
}

/** Whether this address knows users. The service may run elsewhere, where the page does not reach it. */
export async function hasUsers(): Promise<boolean> {
  const answer = await fetch("/.well-known/jwks.json").catch(() => null);
  return answer?.ok ?? false;
}

export function register(name: string, password: string): Promise<Answered<unknown>> {
  return ask("POST", "user", { name, password });
}

export class Session {
  /** Called with each further token, before the old one expires. */
  onToken: (token: string) => void = () => undefined;
  private timer = 0;
  private endsAt = 0;

  private constructor(private tokens: Tokens) {
    this.take(tokens);
  }

  static async logIn(name: string, password: string, code: string): Promise<Answered<Session>> {
    const answer = await ask<Tokens>("POST", "login", { name, password, ...(code && { code }) });
    return "body" in answer ? { body: new Session(answer.body) } : answer;
  }

  /** The session that this tab had before it was loaded again. Null: there is none, or it has ended. */
  static async resume(): Promise<Session | null> {
    const refreshToken = sessionStorage.getItem(PLACE);
    const answer = refreshToken ? await ask<Tokens>("POST", "refresh", { refreshToken }) : null;
    return answer && "body" in answer ? new Session(answer.body) : null;
  }

  get name(): string {
    return this.tokens.name;
  }

  async token(): Promise<string> {
    if (Date.now() > this.endsAt - EARLY_MS / 2) {
      await this.renew();
    }
    return this.tokens.accessToken;
  }

  /** A request of this user. */
  async call<T>(method: string, path: string, body?: object): Promise<Answered<T>> {
    return ask<T>(method, path, body, await this.token());
  }

  end(): void {
    window.clearTimeout(this.timer);
    sessionStorage.removeItem(PLACE);
    void ask("DELETE", "session", undefined, this.tokens.accessToken);
  }

  private take(tokens: Tokens): void {
    this.tokens = tokens;
    this.endsAt = Date.now() + tokens.expiresIn * 1_000;
    sessionStorage.setItem(PLACE, tokens.refreshToken);
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.renew(), tokens.expiresIn * 1_000 - EARLY_MS);
  }

  private async renew(): Promise<void> {
    const answer = await ask<Tokens>("POST", "refresh", { refreshToken: this.tokens.refreshToken });
    if ("body" in answer) {
      this.take(answer.body);
      this.onToken(answer.body.accessToken);
    } else if (!LOGIN_ENDED.includes(answer.refusal.code)) {
      this.timer = window.setTimeout(() => void this.renew(), 5_000); // the service is away
    }
  }
}
