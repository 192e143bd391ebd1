// A demo's guest: an ordinary user whose random name and password this browser generates and stores. The guest
// therefore returns to the same account and API keys in another tab, or on another day.
import { randomId } from "../common/sign.ts";
import { expectDemoFunds } from "./demo_funds.ts";
import { tLogin } from "./login_texts.ts";
import { type AuthResult, type Rejection, register, Session } from "./session.ts";

interface Guest {
  name: string;
  password: string;
}

const STORAGE_KEY = "guest"; // in localStorage
const WRONG_CREDENTIALS = -9103;
const TOO_MANY_ATTEMPTS = -9107;

function storedGuest(): Guest | null {
  const [name, password] = (localStorage.getItem(STORAGE_KEY) ?? "").split(" ");
  return name && password ? { name, password } : null;
}

export const guestName = (): string | null => storedGuest()?.name ?? null;

/** Returns the password if `name` is this browser's guest, who has never seen that password. */
export function guestPassword(name: string): string | null {
  const guest = storedGuest();
  return guest?.name === name ? guest.password : null;
}

/** Registers a guest or a named user. The service's own text does not say which of its limits was reached. */
export async function registerUser(name: string, password: string): Promise<Rejection | null> {
  const response = await register(name, password);
  if ("body" in response) {
    return null;
  }
  const { code, text } = response.rejection;
  return { code, text: code === TOO_MANY_ATTEMPTS ? tLogin("tooManyRegistrations") : text };
}

/** Logs in as a new guest, who replaces this browser's guest. */
export async function createGuest(): Promise<AuthResult<Session>> {
  const name = `guest-${randomId().slice(0, 8).toLowerCase()}`;
  const password = randomId();
  const rejection = await registerUser(name, password);
  if (rejection) {
    return { rejection };
  }
  localStorage.setItem(STORAGE_KEY, `${name} ${password}`);
  expectDemoFunds(name);
  return Session.logIn(name, password, "");
}

/** Logs in as this browser's guest, or as a new one if the exchange does not know that guest. */
export async function openGuestSession(code: string): Promise<AuthResult<Session>> {
  const known = storedGuest();
  if (known) {
    const response = await Session.logIn(known.name, known.password, code);
    if ("body" in response || response.rejection.code !== WRONG_CREDENTIALS) {
      return response;
    }
  }
  return createGuest();
}
